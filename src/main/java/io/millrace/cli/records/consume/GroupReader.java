package io.millrace.cli.records.consume;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.client.TopicWatch;
import io.millrace.cli.client.Topics;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Consumes topics as a group member. It prints before it commits, so a crash may duplicate a record but never skips
 * one. Confined to its command.
 */
final class GroupReader {
    private final ClientOptions client;
    private final SkippedPartitions skipped;
    private final RecordBuffer out;
    private final Set<String> topics;
    private final TopicWatch watch;
    private final String groupId;
    private final Transactions transactions;

    /** The end offsets of the partitions at the time they were assigned to this member. */
    private final Map<TopicPartition, Long> endsExclusive = new HashMap<>();

    private Set<TopicPartition> assigned = Set.of();

    GroupReader(
            ClientOptions client,
            SkippedPartitions skipped,
            RecordBuffer out,
            Set<String> topics,
            TopicWatch watch,
            String groupId,
            Transactions transactions) {
        this.client = client;
        this.skipped = skipped;
        this.out = out;
        this.topics = topics;
        this.watch = watch;
        this.groupId = groupId;
        this.transactions = transactions;
    }

    /**
     * Reads until {@code maxMessages} are printed or, unless following, until all assigned partitions are exhausted.
     */
    void read(BoundedConsumer consumer, OffsetCommits commits, RecordOutput output, long maxMessages, boolean follow)
            throws IOException, InterruptedException {
        for (String topic : topics) {
            // A member waits for its only topic to be created, but would finish without one of several.
            if (!follow && topics.size() > 1 && consumer.partitionsFor(topic).isEmpty()) {
                throw Topics.unknownTopicError(topic, client.bootstrap());
            }
        }
        consumer.subscribe(topics);
        long remaining = maxMessages;
        while (remaining > 0 && (follow || !isDone(consumer))) {
            if (!follow && assigned.isEmpty()) {
                client.outages()
                        .failIfOutageOutlastsTimeout(
                                "Cannot join group " + groupId + ". To read the available partitions, omit --group.");
            }
            Map<TopicPartition, OffsetAndMetadata> printed = new HashMap<>();
            var records = RecordPolls.poll(consumer, watch);
            if (records.isEmpty()) {
                EmptyPollTimeout.warnIfThrottled(consumer, client);
            }
            var marks = transactions.marks(records);
            for (ConsumerRecord<byte[], byte[]> record : records) {
                if (remaining > 0) {
                    remaining -= output.offer(record, marks.apply(record)) ? 1 : 0;
                    printed.put(
                            new TopicPartition(record.topic(), record.partition()),
                            new OffsetAndMetadata(record.offset() + 1, record.leaderEpoch(), ""));
                }
            }
            if (!out.tryFlush()) {
                return; // The reader closed the pipe and may not have seen the last records.
            }
            if (!printed.isEmpty()) {
                commits.commit(printed);
            }
        }
        if (remaining > 0) {
            skipped.requireNone();
        }
    }

    private boolean isDone(KafkaConsumer<?, ?> consumer) {
        Set<TopicPartition> added = new HashSet<>(skipped.takeRecovered());
        if (!assigned.equals(consumer.assignment())) {
            assigned = Set.copyOf(consumer.assignment());
            added = new HashSet<>(skipped.skipOffline(assigned));
            endsExclusive.keySet().retainAll(added);
        }
        added.removeAll(endsExclusive.keySet());
        if (!added.isEmpty()) {
            transactions.warnIfOpen(consumer, added);
            endsExclusive.putAll(consumer.endOffsets(added));
        }
        return !assigned.isEmpty()
                && !skipped.isAwaited()
                && endsExclusive.keySet().stream().allMatch(partition -> isAtEnd(consumer, partition));
    }

    private boolean isAtEnd(KafkaConsumer<?, ?> consumer, TopicPartition partition) {
        long end = Objects.requireNonNull(
                endsExclusive.get(partition), "end offsets were requested for every assigned partition");
        return consumer.position(partition) >= end;
    }
}
