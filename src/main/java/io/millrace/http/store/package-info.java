/**
 * The tiered storage HTTP API: where a topic's data is stored, and restoring deleted topics. May use cluster,
 * cluster.controller, common, config, http, http.bridge, http.cluster, security.access, service.metadata, store.s3 and
 * tiering.
 */
@NullMarked
package io.millrace.http.store;

import org.jspecify.annotations.NullMarked;
