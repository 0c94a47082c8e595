package io.millrace.monitoring;

import io.millrace.common.RecordAmount;
import io.millrace.common.config.TopicConfig;
import io.millrace.log.LogLookup;
import io.millrace.log.RecordCounter;
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Counts the records of the partitions that this broker leads, for plans. Thread-safe because it reads state that partitions publish. */
public record LeaderRecords(HostedPartitions partitions, BlockingPool coldReads) {
    /** Some offsets of a partition. Immutable. */
    public record Range(int partition, long fromOffset, long toOffsetExclusive) {}

    /** The records in a {@link Range}. Immutable. */
    public record Counted(int partition, RecordAmount amount) {}

    /**
     * The records that are past the retention limits. Immutable.
     *
     * @param now those that the next round of retention deletes, unless they are held
     * @param later those that wait for an earlier record or for the rest of their segment
     */
    public record Expiring(RecordAmount now, RecordAmount later) {}

    /** Returns all records of a topic, with the size of their local logs. */
    public Future<RecordAmount> all(TopicRegistration topic) {
        return coldReads.run(() -> led(topic).stream()
                .map(hosted -> {
                    RecordAmount all = count(topic, hosted, hosted.firstOffset(), highWatermark(hosted));
                    return new RecordAmount(all.records(), hosted.log().sizeBytes(), all.estimated());
                })
                .reduce(RecordAmount.NONE, RecordAmount::plus));
    }

    /** Counts the ranges of the partitions that this broker leads, and omits the others. */
    public Future<List<Counted>> count(TopicRegistration topic, List<Range> ranges) {
        return coldReads.run(() -> ranges.stream()
                .flatMap(range -> led(topic, range.partition())
                        .map(hosted -> new Counted(
                                range.partition(), count(topic, hosted, range.fromOffset(), range.toOffsetExclusive())))
                        .stream())
                .toList());
    }

    /** Returns why DeleteRecords would not remove the records before an offset; normally empty. */
    public Optional<String> deletionError(TopicRegistration topic, int partition, long beforeOffset) {
        return led(topic, partition).flatMap(hosted -> hosted.holds().deletionError(beforeOffset));
    }

    /** Estimates the records that are only in remote storage. */
    public RecordAmount remoteOnly(TopicRegistration topic) {
        return led(topic).stream()
                .flatMap(hosted -> hosted
                        .remoteRange()
                        .map(range -> {
                            long records = Math.max(0, hosted.log().logStartOffset() - hosted.firstOffset());
                            double share = (double) records / Math.max(1, range.endOffset() - range.startOffset());
                            return new RecordAmount(records, (long) (share * range.sizeBytes()), true);
                        })
                        .stream())
                .reduce(RecordAmount.NONE, RecordAmount::plus);
    }

    /** Returns what is past the limits of a config, in a topic without tiered storage. */
    public Future<Expiring> expiring(TopicRegistration topic, TopicConfig config) {
        return coldReads.run(() -> {
            Expiring all = new Expiring(RecordAmount.NONE, RecordAmount.NONE);
            for (HostedPartition hosted : led(topic)) {
                Expiring one = expiring(topic, hosted, config);
                all = new Expiring(all.now().plus(one.now()), all.later().plus(one.later()));
            }
            return all;
        });
    }

    private static Expiring expiring(TopicRegistration topic, HostedPartition hosted, TopicConfig config)
            throws IOException {
        LogLookup lookup = hosted.log().lookup();
        long start = hosted.log().logStartOffset();
        long end = highWatermark(hosted);
        long deleted = lookup.retainedFrom(config, end);
        return new Expiring(
                lookup.count(start, deleted, budgetBytes(topic)),
                lookup.countPastLimits(config, deleted, end, budgetBytes(topic)));
    }

    /** Records in remote storage are estimated. */
    private static RecordAmount count(TopicRegistration topic, HostedPartition hosted, long from, long to) {
        long localStart = hosted.log().logStartOffset();
        return RecordAmount.ofOffsets(Math.min(to, localStart) - Math.max(from, hosted.firstOffset()))
                .plus(hosted.log().lookup().count(Math.max(from, localStart), to, budgetBytes(topic)));
    }

    private static long budgetBytes(TopicRegistration topic) {
        return RecordCounter.BUDGET_BYTES / topic.partitions().size();
    }

    private static long highWatermark(HostedPartition hosted) {
        return hosted.snapshot().highWatermark().offset();
    }

    private List<HostedPartition> led(TopicRegistration topic) {
        return topic.partitions().stream()
                .flatMap(partition -> led(topic, partition.partition()).stream())
                .toList();
    }

    private Optional<HostedPartition> led(TopicRegistration topic, int partition) {
        return partitions
                .find(topic.id(), partition)
                .filter(hosted -> hosted.snapshot().clientError().isEmpty());
    }
}
