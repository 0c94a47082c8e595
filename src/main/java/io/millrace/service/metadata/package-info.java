/**
 * Metadata changes that clients request: topics, configs, reassignments and internal topics. Every method may be called
 * on any event loop; its future completes on the caller's context. May use cluster, cluster.controller,
 * cluster.runtime, common, config, config.key, coordinator.runtime, peer, quota, security.delegation and
 * security.login.
 */
@NullMarked
package io.millrace.service.metadata;

import org.jspecify.annotations.NullMarked;
