/**
 * The HTTP API for mirroring topics from other clusters: link plans, progress and promotion. May use cluster,
 * cluster.controller, common, http, http.cluster, mirror, mirror.compare and security.access.
 */
@NullMarked
package io.millrace.http.mirror;

import org.jspecify.annotations.NullMarked;
