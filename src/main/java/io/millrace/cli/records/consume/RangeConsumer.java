package io.millrace.cli.records.consume;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.client.ReadPlan;
import io.millrace.cli.client.TopicWatch;
import io.millrace.cli.records.ConsumedRecord;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.common.Clock;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * Reads ranges of partitions without a group. If its consumer stalls and a leader was replaced, a new consumer continues at
 * the same offsets. A short request timeout would also end that wait, but no slow fetch could then finish. Confined to its
 * command.
 */
final class RangeConsumer implements AutoCloseable {
    private static final long LEADER_CHECK_MS = 1_000;

    private final ClientOptions client;
    private final Clock clock;
    private final TopicWatch topics;
    private final Transactions transactions;
    private final Supplier<Map<String, Object>> settings;
    private final boolean follow;

    /** The offsets after the records that the caller has received. */
    private final Map<TopicPartition, OffsetAndMetadata> positions = new HashMap<>();

    private BoundedConsumer consumer;
    private ReadPlan plan = new ReadPlan(Map.of(), Map.of());
    private EmptyPollTimeout silence;
    private long checkLeadersAtMs;
    private boolean hadRecords;

    /** The records of one poll, and their {@link Transactions#marks}. */
    record Polled(ConsumerRecords<byte[], byte[]> records, Function<ConsumerRecord<?, ?>, Optional<String>> marks) {}

    RangeConsumer(
            ClientOptions client,
            Clock clock,
            TopicWatch topics,
            Transactions transactions,
            Supplier<Map<String, Object>> settings,
            boolean follow) {
        this.client = client;
        this.clock = clock;
        this.topics = topics;
        this.transactions = transactions;
        this.settings = settings;
        this.follow = follow;
        this.consumer = new BoundedConsumer(settings.get());
        this.silence = new EmptyPollTimeout(clock, client);
    }

    /** Returns the result of a lookup, which may run again with a new consumer. */
    <T> T ask(Function<KafkaConsumer<byte[], byte[]>, T> lookup) {
        while (true) {
            try {
                return lookup.apply(consumer);
            } catch (TimeoutException | CommandFailure failure) {
                if (!topics.takeNewLeaders()) {
                    throw failure;
                }
                reconnect();
            }
        }
    }

    /** Starts to read more partitions. */
    void add(List<TopicPartition> added, ReadRange range) {
        if (added.isEmpty()) {
            return;
        }
        ReadPlan more = ask(current -> {
            current.assign(
                    Stream.concat(positions.keySet().stream(), added.stream()).toList());
            transactions.warnIfOpen(current, added);
            return range.limit(ReadPlan.resolve(current, added, range.from()));
        });
        more.starts().forEach(consumer::seek);
        more.starts().forEach((partition, start) -> positions.put(partition, new OffsetAndMetadata(start)));
        plan = plan.plus(more);
        restartSilence();
    }

    /** Reads as much as a {@link BulkReader} can. Call it before the first poll. */
    void readInBulk(Optional<Predicate<ConsumedRecord>> rejects, BooleanSupplier wantsMore, BulkReader.Sink sink)
            throws IOException, InterruptedException {
        Map<String, Object> current = settings.get();
        if (BulkReader.supports(current)) {
            new BulkReader(current, consumer, plan, topics.ids(), rejects).read(wantsMore, sink);
            positions.replaceAll((partition, start) -> new OffsetAndMetadata(consumer.position(partition)));
            restartSilence();
        }
    }

    /** Returns whether the partitions that were added so far can yield no more records. */
    boolean isDone() {
        return follow ? positions.isEmpty() : ask(plan::isDone);
    }

    /** Returns the next records, without those after the end of their range. */
    Polled poll() {
        if (hadRecords) {
            restartSilence(); // The caller may have waited for the reader of its output.
        }
        Polled polled = ask(current -> {
            var records = RecordPolls.poll(consumer, topics);
            if (!follow) {
                silence.check(current, records.isEmpty(), this::continuation);
            } else if (records.isEmpty()) {
                EmptyPollTimeout.warnIfThrottled(current, client);
            }
            return new Polled(follow ? records : withinPlan(records), transactions.marks(records));
        });
        positions.putAll(polled.records().nextOffsets());
        hadRecords = !polled.records().isEmpty();
        if (!follow && !hadRecords && clock.monotonicMs() >= checkLeadersAtMs) {
            if (topics.takeNewLeaders()) {
                reconnect();
            }
            checkLeadersAtMs = clock.monotonicMs() + LEADER_CHECK_MS;
        }
        return polled;
    }

    private String continuation() {
        return positions.entrySet().stream()
                .filter(next -> !plan.isDone(next.getKey(), next.getValue().offset()))
                .sorted(Map.Entry.comparingByKey(
                        Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition)))
                .map(next -> "'consume " + next.getKey().topic() + " --partition "
                        + next.getKey().partition() + " --from "
                        + next.getValue().offset() + "'")
                .collect(Collectors.joining(", ", " Continue with ", "."));
    }

    private ConsumerRecords<byte[], byte[]> withinPlan(ConsumerRecords<byte[], byte[]> records) {
        Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> wanted = new HashMap<>();
        for (TopicPartition partition : records.partitions()) {
            List<ConsumerRecord<byte[], byte[]>> all = records.records(partition);
            int count = all.size();
            while (count > 0 && plan.isDone(partition, all.get(count - 1).offset())) {
                count--;
            }
            if (count < all.size()) {
                consumer.pause(List.of(partition));
            }
            wanted.put(partition, all.subList(0, count));
        }
        return new ConsumerRecords<>(wanted, records.nextOffsets());
    }

    private void reconnect() {
        consumer.close();
        consumer = new BoundedConsumer(settings.get());
        transactions.reconnect();
        consumer.assign(positions.keySet());
        positions.forEach(consumer::seek);
        restartSilence();
    }

    private void restartSilence() {
        silence = new EmptyPollTimeout(clock, client);
        checkLeadersAtMs = clock.monotonicMs() + LEADER_CHECK_MS;
    }

    @Override
    public void close() {
        consumer.close();
    }
}
