/**
 * Every decision about the cluster's metadata: commands of clients, leaders and in-sync sets, reassignments, and what the
 * controller does by itself. Pure. May use cluster, cluster.controller.placement, common, common.memory, config, config.key, quota,
 * security.access, security.delegation and security.login.
 */
@NullMarked
package io.millrace.cluster.controller;

import org.jspecify.annotations.NullMarked;
