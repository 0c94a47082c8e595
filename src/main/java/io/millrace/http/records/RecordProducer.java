package io.millrace.http.records;

import io.millrace.common.Clock;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.config.TimestampRetention;
import io.millrace.http.AsyncLoop;
import io.millrace.http.cluster.LeaderFollowingAppends;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.metadata.service.ConfigService;
import io.millrace.partition.service.AppendReply;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/**
 * Produces records received over HTTP: partitions them, builds batches and appends them with acks=all. Thread-safe
 * because its only state is an atomic counter.
 */
public final class RecordProducer {
    private static final short ACKS_ALL = -1;
    private static final int TIMEOUT_MS = 30_000;

    private final LeaderFollowingAppends appends;
    private final ConfigService configs;
    private final Clock clock;
    /** Rotates records without a key to a different partition with each request. */
    private final AtomicInteger roundRobinCounter = new AtomicInteger();

    public RecordProducer(LeaderFollowingAppends appends, ConfigService configs, Clock clock) {
        this.appends = appends;
        this.configs = configs;
        this.clock = clock;
    }

    /** The partition and offset of a produced record. Immutable. */
    public record RecordLocation(int partition, long offset) {}

    /**
     * Appends records to a topic, and returns one outcome per record in the same order.
     *
     * <p>Records of one call that go to the same partition keep their order.
     */
    public Future<List<Outcome<RecordLocation>>> produce(TopicRegistration topic, List<IncomingRecord> records) {
        return append(topic, batches(topic, records, Optional.empty()));
    }

    public ExpiryCheck expiryCheck(TopicRegistration topic, boolean allowsExpired) {
        return new ExpiryCheck(TimestampRetention.of(topic.name(), configs.effective(topic)), clock, allowsExpired);
    }

    /** Partitions records and builds their batches. Every attempt with the same identity gets the same partitions. */
    public List<ProduceBatch> batches(
            TopicRegistration topic, List<IncomingRecord> records, Optional<RequestIdentity> identity) {
        int partitionCount = identity.map(RequestIdentity::partitionCount)
                .orElse(topic.partitions().size());
        int keyless = identity.map(RequestIdentity::keylessPartition).orElseGet(() -> nextKeyless(topic));
        Map<Integer, List<Integer>> byPartition = new LinkedHashMap<>();
        for (int index = 0; index < records.size(); index++) {
            byPartition
                    .computeIfAbsent(
                            partitionOf(records.get(index), partitionCount, keyless), partition -> new ArrayList<>())
                    .add(index);
        }
        ProduceBatch.Target target =
                new ProduceBatch.Target(topic, configs.effective(topic).maxMessageBytes(), clock.nowMs(), identity);
        List<ProduceBatch> batches = new ArrayList<>();
        byPartition.forEach(
                (partition, indexes) -> batches.addAll(ProduceBatch.split(target, partition, records, indexes)));
        return batches;
    }

    /** Builds a batch of one record for validation, without taking a turn in the rotation of partitions. */
    public ProduceBatch batchOf(TopicRegistration topic, IncomingRecord record) {
        var target = new ProduceBatch.Target(topic, Integer.MAX_VALUE, clock.nowMs(), Optional.empty());
        return ProduceBatch.first(target, 0, List.of(record), List.of(0), 0, last -> Optional.empty());
    }

    /** Appends all batches of a request at once, and returns one outcome per record. */
    public Future<List<Outcome<RecordLocation>>> append(TopicRegistration topic, List<ProduceBatch> batches) {
        Call call = new Call(topic, batches, Optional.empty());
        return call.send(batches).map(sent -> call.outcomes);
    }

    /**
     * Like {@link #append}, but sends a batch only after the partition's previous one has succeeded. A retry, which
     * writes only the missing batches, therefore keeps the order.
     *
     * @param isRetry whether an earlier attempt has stored any of them. Otherwise they are rejected once the topic has more partitions
     */
    public Future<List<Outcome<RecordLocation>>> appendWithoutGaps(
            TopicRegistration topic, List<ProduceBatch> batches, boolean isRetry) {
        Call call = new Call(
                topic,
                batches,
                isRetry ? Optional.empty() : Optional.of(topic.partitions().size()));
        Iterator<List<ProduceBatch>> rounds = batches.stream()
                .collect(Collectors.groupingBy(ProduceBatch::ordinal, TreeMap::new, Collectors.toList()))
                .values()
                .iterator();
        return AsyncLoop.whileTrue(
                        () -> rounds.hasNext() ? call.send(rounds.next()).map(true) : Future.succeededFuture(false))
                .map(sent -> call.outcomes);
    }

    /** Returns the error for the target of a copy that accepts no records at all. */
    public static Optional<String> readOnlyError(ClusterImage image, TopicRegistration target) {
        String kind = target.isView()
                ? "a view"
                : InternalTopics.contains(target.name())
                        ? "an internal topic"
                        : image.mirrors().sourceOf(target.id()).isPresent() ? "a mirror topic" : "";
        return kind.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "Topic '" + target.name() + "' is " + kind + ", which is read-only. Choose another target.");
    }

    /** Returns the error for a partition that the topic does not have. */
    public static Optional<OperationError> missingPartitionError(TopicRegistration topic, int partition) {
        return topic.partition(partition).isPresent()
                ? Optional.empty()
                : Optional.of(new OperationError(
                        Reason.UNKNOWN_TOPIC_OR_PARTITION,
                        "Partition " + partition + " of topic '" + topic.name()
                                + "' does not exist. The partition count is "
                                + topic.partitions().size() + "."));
    }

    private static int partitionOf(IncomingRecord record, int partitionCount, int keyless) {
        ByteBuffer key = record.key();
        return record.partition().orElseGet(() -> key == null ? keyless : RecordPartitioner.ofKey(key, partitionCount));
    }

    /** Returns the next partition that has a leader, or any partition if none has. */
    private int nextKeyless(TopicRegistration topic) {
        int count = topic.partitions().size();
        int first = Math.floorMod(roundRobinCounter.getAndIncrement(), count);
        for (int step = 0; step < count; step++) {
            int candidate = (first + step) % count;
            if (topic.partitions().get(candidate).hasLeader()) {
                return candidate;
            }
        }
        return first;
    }

    /** The outcomes of one request. Confined to it. */
    private final class Call {
        private final TopicRegistration topic;
        private final List<Outcome<RecordLocation>> outcomes = new ArrayList<>();
        private final Map<Integer, OperationError> failedPartitions = new HashMap<>();
        private final Optional<Integer> partitionCount;

        Call(TopicRegistration topic, List<ProduceBatch> batches, Optional<Integer> partitionCount) {
            this.partitionCount = partitionCount;
            this.topic = topic;
            Outcome<RecordLocation> unsent =
                    Outcome.refused(Reason.OPERATION_NOT_ATTEMPTED, "The record was not sent.");
            batches.forEach(
                    batch -> outcomes.addAll(Collections.nCopies(batch.indexes().size(), unsent)));
        }

        /** Sends the batches whose partition exists and has not failed yet. */
        Future<?> send(List<ProduceBatch> batches) {
            List<ProduceBatch> sent = new ArrayList<>();
            for (ProduceBatch batch : batches) {
                int partition = batch.command().partition();
                Optional.ofNullable(failedPartitions.get(partition))
                        .or(() -> missingPartitionError(topic, partition))
                        .ifPresentOrElse(error -> complete(batch, new Outcome.Refused<>(error)), () -> sent.add(batch));
            }
            if (sent.isEmpty()) {
                return Future.succeededFuture();
            }
            return appends.append(
                            sent.stream().map(ProduceBatch::command).toList(), ACKS_ALL, TIMEOUT_MS, partitionCount)
                    .map(replies -> {
                        for (int slot = 0; slot < sent.size(); slot++) {
                            complete(sent.get(slot), replies.get(slot));
                        }
                        return replies;
                    });
        }

        private void complete(ProduceBatch batch, Outcome<AppendReply> outcome) {
            int partition = batch.command().partition();
            if (outcome instanceof Outcome.Refused) {
                failedPartitions.putIfAbsent(partition, outcome.error());
            }
            for (int place = 0; place < batch.indexes().size(); place++) {
                int delta = place;
                outcomes.set(
                        batch.indexes().get(place),
                        outcome.map(reply -> new RecordLocation(partition, reply.baseOffset() + delta)));
            }
        }
    }
}
