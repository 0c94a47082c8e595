/**
 * The {@code mirror} commands, and {@code migrate}, which uses them to migrate a live Kafka cluster. May use
 * cli.client, cli.terminal, mirror.compare and common.
 */
@NullMarked
package io.millrace.cli.mirror;

import org.jspecify.annotations.NullMarked;
