/**
 * The command-line interface and command dispatch. Each top-level command has its own package. May use cli.acl,
 * cli.bench, cli.client, cli.cluster, feature.queues.cli, cli.group, feature.mirror.cli, cli.quota, cli.records, cli.role,
 * feature.schemas.cli, cli.start, feature.iceberg.cli, cli.terminal, cli.topic, cli.transaction, cli.user, common and common.logging.
 */
@NullMarked
package io.millrace.cli;

import org.jspecify.annotations.NullMarked;
