/** The {@code bench} command: generates producer and consumer load and measures latency. */
@NullMarked
package io.millrace.cli.bench;

import org.jspecify.annotations.NullMarked;
