/**
 * Mirrors of topics of other clusters over HTTP: what a link would bring, how far they are, and how they become this cluster's own. May use
 * cluster, cluster.controller, common, http, http.cluster, mirror, mirror.compare and security.access.
 */
@NullMarked
package io.millrace.http.mirror;

import org.jspecify.annotations.NullMarked;
