/** The {@code queue} and {@code dead-letter} commands. */
@NullMarked
package io.millrace.feature.queues.cli;

import org.jspecify.annotations.NullMarked;
