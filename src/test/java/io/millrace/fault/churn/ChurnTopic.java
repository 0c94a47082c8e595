package io.millrace.fault.churn;

import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;

/** The topics of the workload. All but {@link #RECREATED} also have records deleted and replicas moved. */
public enum ChurnTopic {
    /** Idempotent, transactional and acks=1 writes share each partition. */
    SPREAD(40, 300),
    /** Size-based retention keeps only a few segments. */
    RETAINED(3, 30),
    /** A few keys are overwritten and deleted. */
    COMPACTED(3, 30),
    /** Is deleted and created again under the same name. */
    RECREATED(4, 300);

    static final int RETENTION_BYTES = 4_000;
    public static final String PREFIX = "churn-";

    private final int partitions;
    private final int roundsPerSegment;

    ChurnTopic(int partitions, int roundsPerSegment) {
        this.partitions = partitions;
        this.roundsPerSegment = roundsPerSegment;
    }

    public String topic() {
        return PREFIX + name().toLowerCase(Locale.ROOT);
    }

    int partitions() {
        return partitions;
    }

    /** @param round the pause between two rounds of writes, which also sets how often segments roll */
    NewTopic definition(short replicas, Duration round) {
        long segmentMs = round.toMillis() * roundsPerSegment;
        Map<String, String> config = new HashMap<>(Map.of(
                "min.insync.replicas", Integer.toString(replicas / 2 + 1),
                "segment.bytes", "1048576",
                "segment.ms", Long.toString(segmentMs),
                "segment.jitter.ms", Long.toString(segmentMs / 2),
                "retention.ms", "-1",
                "message.timestamp.after.max.ms", Long.toString(Long.MAX_VALUE)));
        if (this == RETAINED) {
            config.put("retention.bytes", Integer.toString(RETENTION_BYTES));
        } else if (this == COMPACTED) {
            config.put("cleanup.policy", "compact,delete");
            config.put("min.cleanable.dirty.ratio", "0.01");
            config.put("delete.retention.ms", Long.toString(2 * segmentMs));
        }
        return new NewTopic(topic(), partitions, replicas).configs(config);
    }
}
