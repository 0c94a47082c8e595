/**
 * The controller logic behind all metadata changes: client commands, leader elections and ISR changes, reassignments,
 * and background reconciliation. Pure. May use cluster, cluster.controller.placement, common, common.memory, config,
 * config.key, quota, security.access, security.delegation and security.login.
 */
@NullMarked
package io.millrace.cluster.controller;

import org.jspecify.annotations.NullMarked;
