/**
 * Metadata changes that clients request: topics, configs, reassignments and internal topics. Every method may be called
 * on any event loop; its future completes on the caller's context. May use metadata, metadata.controller,
 * metadata.runtime, common, common.config, common.config.key, coordinator.runtime, cluster.rpc, security.quota, security.delegation and
 * security.login.
 */
@NullMarked
package io.millrace.metadata.service;

import org.jspecify.annotations.NullMarked;
