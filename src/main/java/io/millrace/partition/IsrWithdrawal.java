package io.millrace.partition;

import io.millrace.common.TopicPartition;
import io.millrace.partition.flush.StorageHealth;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes a replica from the ISR when its disk rejects writes or has lost records. Such a leader blocks all reads or
 * writes although another replica could lead, and such a follower blocks acknowledgments.
 *
 * <p>Owned by the partition's context. At most one request is in flight. A request that failed, or that found no
 * replica to take over, is retried while the cause persists.
 */
final class IsrWithdrawal {
    private static final Logger log = LoggerFactory.getLogger(IsrWithdrawal.class);
    private static final long PATIENCE_MS = 2_000;

    private final HostedPartition partition;
    private final StorageHealth health;
    private boolean underWay;
    private long failingSinceMs = Long.MAX_VALUE;
    private long wellSinceMs = Long.MAX_VALUE;
    private long quietUntilMs = Long.MIN_VALUE;

    IsrWithdrawal(HostedPartition partition, StorageHealth health) {
        this.partition = partition;
        this.health = health;
    }

    /**
     * Leaves the ISR once writes have failed for some time. Called periodically while this replica is in sync. A full
     * disk may accept an occasional probe or small record, so it counts as healthy again only after an equally long
     * period without failures.
     */
    void look(PartitionOwner owner) {
        Optional<String> failing = health.failing();
        if (failing.isEmpty()) {
            wellSinceMs = Math.min(wellSinceMs, owner.nowMs());
            if (owner.nowMs() - wellSinceMs >= PATIENCE_MS) {
                failingSinceMs = Long.MAX_VALUE;
            }
            return;
        }
        wellSinceMs = Long.MAX_VALUE;
        failingSinceMs = Math.min(failingSinceMs, owner.nowMs());
        if (underWay || owner.nowMs() - failingSinceMs < PATIENCE_MS) {
            return;
        }
        ask(owner, failing.get());
    }

    /** Leaves the ISR immediately, for a permanent failure. */
    void leave(PartitionOwner owner, String why) {
        if (!underWay && owner.nowMs() >= quietUntilMs) {
            quietUntilMs = owner.nowMs() + PATIENCE_MS;
            ask(owner, why);
        }
    }

    private void ask(PartitionOwner owner, String why) {
        underWay = true;
        TopicPartition name = partition.topicPartition();
        owner.ports()
                .withdrawals()
                .withdraw(partition.topicId(), name.partition())
                .onComplete(done -> partition.command(writer -> writer.onWithdrawn()));
        log.warn("{}: requesting removal from the ISR, because {}", name, why);
    }

    void onAnswered() {
        underWay = false;
        failingSinceMs =
                Long.MAX_VALUE; // The request may have had no effect. Others may be in sync by the next timeout.
    }
}
