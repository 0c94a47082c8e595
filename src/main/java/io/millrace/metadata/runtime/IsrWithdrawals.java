package io.millrace.metadata.runtime;

import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.vertx.core.Future;
import java.util.Set;

/** Port through which a failing replica leaves the ISR, and thereby gives up leadership. Callable from any thread. */
@FunctionalInterface
public interface IsrWithdrawals {
    /**
     * Removes this broker from the partition's ISR, unless it is the only member.
     *
     * @return completes within a bounded time; the metadata shows whether the removal took effect
     */
    Future<?> withdraw(TopicId topicId, int partition);

    /** Leaves the ISRs of several partitions, at once if possible. */
    default Future<?> withdrawAll(Set<PartitionId> partitions) {
        return Future.join(partitions.stream()
                .map(key -> withdraw(key.topicId(), key.partition()))
                .toList());
    }
}
