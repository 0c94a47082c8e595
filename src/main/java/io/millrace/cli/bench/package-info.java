/**
 * The {@code bench} command: generates producer and consumer load and measures latency. May use cli.client,
 * cli.terminal, common, common.config and common.logging.
 */
@NullMarked
package io.millrace.cli.bench;

import org.jspecify.annotations.NullMarked;
