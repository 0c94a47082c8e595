/**
 * The {@code mirror} commands, and {@code migrate}, which uses them to migrate a live Kafka cluster. May use
 * cli.client, cli.terminal, feature.mirror.compare and common.
 */
@NullMarked
package io.millrace.feature.mirror.cli;

import org.jspecify.annotations.NullMarked;
