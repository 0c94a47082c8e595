/** Starts, signals and reaps the processes of {@code queue work}. It knows nothing of brokers. */
@NullMarked
package io.millrace.feature.queues.cli.process;

import org.jspecify.annotations.NullMarked;
