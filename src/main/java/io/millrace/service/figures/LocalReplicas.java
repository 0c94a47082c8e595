package io.millrace.service.figures;

import io.millrace.cluster.TopicRegistration;
import io.millrace.common.Outcome;
import io.millrace.common.RecordAmount;
import io.millrace.common.Refusal;
import io.millrace.common.SegmentFacts;
import io.millrace.config.TopicConfig;
import io.millrace.metrics.Traffic.Counts;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.PartitionDirectory;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.partition.waiting.PartitionSnapshot;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The replicas on this node, as people look at them. Thread-safe because it reads what partitions publish. */
public final class LocalReplicas {
    private final PartitionDirectory directory;
    private final BlockingPool coldReads;

    /**
     * Looks at hosted partitions.
     *
     * @param coldReads pool for questions to the file system
     */
    public LocalReplicas(PartitionDirectory directory, BlockingPool coldReads) {
        this.directory = directory;
        this.coldReads = coldReads;
    }

    /**
     * One replica. Immutable.
     *
     * @param serves whether clients are answered from it: it is the leader's
     * @param traffic of clients since this node hosts it
     */
    public record Replica(
            int partition,
            boolean serves,
            long logStartOffset,
            long logEndOffset,
            long highWatermark,
            long lastStableOffset,
            long sizeBytes,
            Path directory,
            Counts traffic) {}

    /**
     * Partitions in a log directory that clients write to here, and cannot, by name.
     *
     * @param full whether there is no room for anybody, so that nobody need have tried
     */
    public List<String> unwritable(Path logDirectory, boolean full) {
        return directory.all().stream()
                .filter(hosted -> logDirectory.equals(hosted.log().directory().getParent()))
                .filter(hosted -> hosted.snapshot().closed().isEmpty())
                .filter(hosted -> full || hosted.diskTrouble().isPresent())
                .map(hosted -> hosted.topicPartition().toString())
                .sorted()
                .toList();
    }

    /** What is known to be damaged here and what to do about it, as sentences, by the names of partitions. */
    public SortedMap<String, String> damaged() {
        SortedMap<String, String> found = new TreeMap<>();
        for (HostedPartition hosted : directory.all()) {
            hosted.log()
                    .damage()
                    .first()
                    .ifPresent(damage ->
                            found.put(hosted.topicPartition().toString(), damage.sentence() + ". " + damage.advice()));
        }
        return found;
    }

    /** The replicas of a topic that are here, by partition. */
    public List<Replica> of(TopicRegistration topic) {
        List<Replica> found = new ArrayList<>();
        for (int partition = 0; partition < topic.partitions().size(); partition++) {
            directory.find(topic.id(), partition).map(LocalReplicas::look).ifPresent(found::add);
        }
        return found;
    }

    private static Replica look(HostedPartition hosted) {
        PartitionSnapshot snapshot = hosted.snapshot();
        return new Replica(
                hosted.topicPartition().partition(),
                snapshot.closed().isEmpty(),
                hosted.firstOffset(),
                hosted.log().logEnd().offset(),
                snapshot.highWatermark().offset(),
                snapshot.lastStable().offset(),
                hosted.log().sizeBytes(),
                hosted.log().directory(),
                hosted.traffic().counts());
    }

    /** How much is in the partitions of a topic that are led here. */
    public RecordAmount held(TopicRegistration topic) {
        return of(topic).stream()
                .filter(Replica::serves)
                .map(replica ->
                        new RecordAmount(replica.highWatermark() - replica.logStartOffset(), replica.sizeBytes()))
                .reduce(RecordAmount.NONE, RecordAmount::plus);
    }

    /** How much of them is in the object store and no more on the disks. */
    public RecordAmount onlyInStore(TopicRegistration topic) {
        RecordAmount all = RecordAmount.NONE;
        for (int partition = 0; partition < topic.partitions().size(); partition++) {
            all = all.plus(directory
                    .find(topic.id(), partition)
                    .filter(hosted -> hosted.snapshot().closed().isEmpty())
                    .flatMap(hosted -> hosted.tier().map(mark -> {
                        long records = Math.max(0, hosted.log().logStartOffset() - hosted.firstOffset());
                        return new RecordAmount(records, (long) ((double) mark.sizeBytes()
                                * records
                                / Math.max(1, mark.endOffset() - mark.startOffset())));
                    }))
                    .orElse(RecordAmount.NONE));
        }
        return all;
    }

    /** What retention would take of them if settings were others, and would leave now. */
    public Future<RecordAmount> expiring(TopicRegistration topic, TopicConfig now, TopicConfig then) {
        return coldReads.run(() -> {
            RecordAmount all = RecordAmount.NONE;
            for (int partition = 0; partition < topic.partitions().size(); partition++) {
                Optional<HostedPartition> led = directory
                        .find(topic.id(), partition)
                        .filter(hosted -> hosted.snapshot().closed().isEmpty());
                if (led.isPresent()) {
                    all = all.plus(expiring(led.get(), then).beyond(expiring(led.get(), now)));
                }
            }
            return all;
        });
    }

    private static RecordAmount expiring(HostedPartition hosted, TopicConfig config) {
        try {
            return hosted.log()
                    .lookup()
                    .expiring(config, hosted.snapshot().highWatermark().offset());
        } catch (IOException unreadable) {
            throw new UncheckedIOException(hosted.topicPartition() + ": failed to list segments", unreadable);
        }
    }

    /** The segments of a replica that is here, oldest first. */
    public Future<Outcome<List<SegmentFacts>>> segments(TopicRegistration topic, int partition) {
        Optional<HostedPartition> hosted = directory.find(topic.id(), partition);
        if (hosted.isEmpty()) {
            return Future.succeededFuture(Outcome.refused(
                    Refusal.Reason.UNKNOWN_TOPIC_OR_PARTITION,
                    topic.name() + "-" + partition + " has no replica on this broker."));
        }
        return coldReads.run(() -> {
            try {
                return Outcome.done(hosted.get().log().lookup().segments());
            } catch (IOException unreadable) {
                return Outcome.refused(
                        Refusal.Reason.STORAGE_ERROR,
                        topic.name() + "-" + partition + ": failed to list segments in "
                                + hosted.get().log().directory() + ": " + unreadable.getMessage());
            }
        });
    }
}
