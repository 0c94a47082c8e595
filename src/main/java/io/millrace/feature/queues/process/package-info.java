/** Starts, signals and reaps the processes of {@code queue work}. It knows nothing of brokers. */
@NullMarked
package io.millrace.feature.queues.process;

import org.jspecify.annotations.NullMarked;
