package io.millrace.cli.records.consume;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.common.Clock;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds what a consumer's isolation level hides from it, with a second consumer that has the other level: where an open
 * transaction ends a read, or which records are not committed. Confined to its command.
 */
final class Transactions implements AutoCloseable {
    private final ClientOptions client;
    private final Console console;
    private final Clock clock;
    private final boolean uncommitted;
    private KafkaConsumer<byte[], byte[]> other;

    Transactions(ClientOptions client, Console console, Clock clock, boolean uncommitted) {
        this.client = client;
        this.console = console;
        this.clock = clock;
        this.uncommitted = uncommitted;
        this.other = connect(client, uncommitted);
    }

    private static BoundedConsumer connect(ClientOptions client, boolean uncommitted) {
        Map<String, Object> settings = new HashMap<>(client.properties(Map.of(
                ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG,
                false,
                ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG,
                client.timeoutMs())));
        settings.remove(ConsumerConfig.GROUP_ID_CONFIG);
        settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        settings.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, 10);
        settings.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, level(!uncommitted));
        return new BoundedConsumer(settings);
    }

    /** Replaces the second consumer, which may be waiting for a frozen broker. */
    void reconnect() {
        other.close();
        other = connect(client, uncommitted);
    }

    private static String level(boolean uncommitted) {
        return uncommitted ? "read_uncommitted" : "read_committed";
    }

    /** Returns the level of the consumer whose records are printed. */
    String isolationLevel() {
        return level(uncommitted);
    }

    /** Names the partitions in which an open transaction holds back records. */
    void warnIfOpen(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
        if (uncommitted) {
            return;
        }
        other.assign(partitions);
        // In the other order, a record that arrives between the lookups would look like an open transaction.
        Map<TopicPartition, Long> written = other.endOffsets(partitions);
        consumer.endOffsets(partitions).forEach((partition, stable) -> {
            if (stable < written.getOrDefault(partition, stable)) {
                console.printErr("millrace: " + partition + " has an open transaction at offset " + stable
                        + ". Later records can be read when it has ended, or now with --read-uncommitted.");
            }
        });
    }

    /** Returns the marks of the polled records: {@code aborted}, {@code open} from the first open transaction on, or none. */
    Function<ConsumerRecord<?, ?>, Optional<String>> marks(ConsumerRecords<byte[], byte[]> records) {
        if (!uncommitted || records.isEmpty()) {
            return record -> Optional.empty();
        }
        other.assign(records.partitions());
        Map<TopicPartition, Long> stable = other.endOffsets(records.partitions());
        Map<TopicPartition, Set<Long>> committed = new HashMap<>();
        for (TopicPartition partition : records.partitions()) {
            List<ConsumerRecord<byte[], byte[]>> polled = records.records(partition);
            long end = Math.min(
                    stable.getOrDefault(partition, 0L),
                    polled.get(polled.size() - 1).offset() + 1);
            committed.put(partition, committedOffsets(partition, polled.get(0).offset(), end));
        }
        return record -> {
            TopicPartition partition = new TopicPartition(record.topic(), record.partition());
            return committed.getOrDefault(partition, Set.of()).contains(record.offset())
                    ? Optional.empty()
                    : Optional.of(record.offset() < stable.getOrDefault(partition, 0L) ? "aborted" : "open");
        };
    }

    private Set<Long> committedOffsets(TopicPartition partition, long from, long end) {
        Set<Long> offsets = new HashSet<>();
        other.assign(List.of(partition));
        other.seek(partition, from);
        EmptyPollTimeout silence = new EmptyPollTimeout(clock, client);
        for (long position = from; position < end; position = other.position(partition)) {
            RecordPolls.poll(other).forEach(record -> offsets.add(record.offset()));
            silence.check(other, other.position(partition) == position, () -> "");
        }
        return offsets;
    }

    @Override
    public void close() {
        other.close();
    }
}
