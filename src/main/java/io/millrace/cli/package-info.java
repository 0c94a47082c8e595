/**
 * The command-line interface and command dispatch. Each top-level command has its own package. May use cli.acl,
 * cli.bench, cli.client, cli.cluster, cli.deadletter, cli.group, cli.mirror, cli.quota, cli.records, cli.role,
 * cli.schema, cli.start, cli.table, cli.terminal, cli.topic, cli.transaction, cli.user, common and logging.
 */
@NullMarked
package io.millrace.cli;

import org.jspecify.annotations.NullMarked;
