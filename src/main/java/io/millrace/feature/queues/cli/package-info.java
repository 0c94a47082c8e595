/**
 * The {@code dead-letter} commands. May use cli.client, cli.terminal and common.
 */
@NullMarked
package io.millrace.feature.queues.cli;

import org.jspecify.annotations.NullMarked;
