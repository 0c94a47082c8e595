/** The tiered storage HTTP API: where a topic's data is stored, and restoring deleted topics. */
@NullMarked
package io.millrace.feature.tiering.http;

import org.jspecify.annotations.NullMarked;
