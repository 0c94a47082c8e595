package io.millrace.fault.churn;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The cluster on which a {@link ChurnLoad} runs.
 *
 * @param brokers the log directories of each broker, in the order of their IDs, which start at 1
 * @param replicas the replication factor of the topics
 * @param round the pause between two rounds of writes; all other pauses are multiples of it
 * @param now the clock of the history
 */
public record ChurnTarget(
        String bootstrap, List<List<Path>> brokers, short replicas, Duration round, LongSupplier now) {
    long time() {
        return now.getAsLong();
    }
}
