/** The HTTP API for mirroring topics from other clusters: link plans, progress and promotion. */
@NullMarked
package io.millrace.feature.mirror.http;

import org.jspecify.annotations.NullMarked;
