/**
 * The {@code role} commands, implemented with Kafka's ACL requests. May use cli.acl, cli.client, cli.terminal,
 * security.access and common.
 */
@NullMarked
package io.millrace.cli.role;

import org.jspecify.annotations.NullMarked;
