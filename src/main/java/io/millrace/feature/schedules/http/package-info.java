/** The HTTP routes that list and cancel pending records. */
@NullMarked
package io.millrace.feature.schedules.http;

import org.jspecify.annotations.NullMarked;
