/**
 * The HTTP API for mirroring topics from other clusters: link plans, progress and promotion. May use metadata,
 * metadata.controller, common, http, http.cluster, feature.mirror.runtime, feature.mirror.compare and security.access.
 */
@NullMarked
package io.millrace.feature.mirror.http;

import org.jspecify.annotations.NullMarked;
