/**
 * The {@code mirror} commands, and {@code migrate}, which leads a running Kafka over with them. May use cli.client, cli.terminal, mirror.compare
 * and common.
 */
@NullMarked
package io.millrace.cli.mirror;

import org.jspecify.annotations.NullMarked;
