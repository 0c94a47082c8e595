package io.millrace.feature.mirror.runtime;

import io.millrace.common.TopicPartition;
import io.millrace.common.text.Amounts;
import io.millrace.coordinator.group.service.ShareStateCopy.Mode;
import io.millrace.coordinator.group.service.ShareStateCopy.Result;
import io.millrace.feature.mirror.compare.Difference;
import io.millrace.feature.mirror.compare.Difference.Check;
import io.millrace.feature.mirror.runtime.MirrorSource.RemoteOffset;
import io.millrace.feature.mirror.runtime.ShareStateSync.Applied;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares the record states of one share group with the source. A state that changes at the source during the verification cannot be
 * expected here, so only its start offset is compared. Confined to one context.
 *
 * @param ends the local end offsets before the sync
 * @param sourceHashes the source's states before the sync
 */
record ShareStateVerifier(
        ShareStateSync states, Map<TopicPartition, Long> ends, Map<TopicPartition, Integer> sourceHashes) {

    static Future<ShareStateVerifier> beforeSync(
            ShareStateSync states, MirrorSource source, Map<TopicPartition, Long> ends) {
        return states.sourceHashes(source, ends.keySet()).map(hashes -> new ShareStateVerifier(states, ends, hashes));
    }

    /** @param offsets the group's start offsets at the source, read after {@link #ends} */
    Future<List<Difference>> afterSync(
            MirrorSource source,
            Map<TopicPartition, RemoteOffset> offsets,
            Map<TopicPartition, Long> laterEnds,
            boolean activeHere) {
        return states.apply(source, laterEnds, Mode.COMPARE).map(compared -> {
            List<Difference> differences = new ArrayList<>();
            offsets.forEach((partition, position) -> {
                Applied applied = compared.get(partition);
                (applied == null ? notProvided(partition, position) : difference(partition, applied, activeHere))
                        .ifPresent(differences::add);
            });
            return differences;
        });
    }

    private Optional<Difference> difference(TopicPartition partition, Applied applied, boolean activeHere) {
        String message = "The completed, delayed or retried records of share group %s in %s differ from the source."
                .formatted(states.groupId(), partition);
        if (applied.result() == Result.SAME) {
            return Optional.empty();
        }
        if (applied.result() == Result.CONSUMED_HERE || activeHere) {
            return Optional.of(Difference.warning(
                    Check.OFFSETS, message + " Its consumers have moved here, so it keeps its own state."));
        }
        return Optional.ofNullable(sourceHashes.get(partition))
                .filter(before -> before == applied.sourceHash())
                .map(unchanged -> Difference.different(Check.OFFSETS, message));
    }

    /** The lag shows how many records after the start offset are completed, but not which. */
    private Optional<Difference> notProvided(TopicPartition partition, RemoteOffset position) {
        long completed = ends.getOrDefault(partition, 0L) - position.offset() - position.lag();
        return position.lag() < 0 || completed <= 0
                ? Optional.empty()
                : Optional.of(Difference.warning(
                        Check.OFFSETS,
                        ("Share group %s has completed %s after its start offset %s in %s. The source provides only start"
                                        + " offsets, so they would be delivered again here. Let the group complete the record at"
                                        + " that offset first.")
                                .formatted(
                                        states.groupId(),
                                        Amounts.count(completed, "record"),
                                        position.offset(),
                                        partition)));
    }
}
