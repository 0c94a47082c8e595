package io.millrace.feature.tiering.restore;

import io.millrace.coordinator.restore.CorrectedLog;
import io.millrace.coordinator.restore.Correction;
import io.millrace.feature.tiering.restore.RestorePlan.ReplicaPlan;
import io.millrace.metadata.internaltopic.InternalTopics;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Selects the correction of each restored log whose records refer to offsets in other logs. Immutable. */
record Corrections(RestorePlan plan, List<Correction.ForTopic> provided) {

    /** Returns empty if the log does not refer to other logs. */
    Optional<CorrectedLog> of(ReplicaPlan log) {
        String topic = log.partition().topic();
        if (topic.equals(InternalTopics.CONSUMER_OFFSETS)) {
            return Optional.of(new CorrectedLog(topic, new CommittedOffsetCorrection(plan.ends())));
        }
        return provided.stream()
                .filter(correction -> correction.topic().equals(topic))
                .findFirst()
                .map(correction -> new CorrectedLog(topic, correction.factory().apply(plan.endsById())));
    }

    /** Throws if share group state would be restored uncorrected, which would make its groups skip new records. */
    void requireComplete() throws IOException {
        for (ReplicaPlan log : plan.logs()) {
            if (log.partition().topic().equals(InternalTopics.SHARE_GROUP_STATE)
                    && log.backup().isPresent()
                    && of(log).isEmpty()) {
                throw new IOException("The backup contains share group state (" + log.partition()
                        + "), which this build cannot restore. Use a build that includes the queues feature.");
            }
        }
    }
}
