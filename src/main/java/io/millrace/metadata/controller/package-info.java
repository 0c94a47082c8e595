/**
 * The controller logic behind all metadata changes: client commands, leader elections and ISR changes, reassignments,
 * and background reconciliation. Pure. May use metadata, metadata.controller.placement, common, common.memory, common.config,
 * common.config.key, security.quota, security.access, security.delegation and security.login.
 */
@NullMarked
package io.millrace.metadata.controller;

import org.jspecify.annotations.NullMarked;
