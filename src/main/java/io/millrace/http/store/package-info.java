/**
 * What topics have in the object store, over HTTP: what is where, and deleted ones that can come back. May use cluster, cluster.controller,
 * common, config, http, http.bridge, http.cluster, security.access, service.metadata, store.s3 and tiering.
 */
@NullMarked
package io.millrace.http.store;

import org.jspecify.annotations.NullMarked;
