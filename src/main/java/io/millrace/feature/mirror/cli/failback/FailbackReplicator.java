package io.millrace.feature.mirror.cli.failback;

import io.millrace.cli.records.consume.BoundedConsumer;
import io.millrace.cli.records.produce.SendWindow;
import io.millrace.common.SystemClock;
import io.millrace.feature.mirror.compare.Difference;
import io.millrace.feature.mirror.compare.FailbackProgressGroup;
import io.millrace.feature.mirror.compare.FailbackProgressGroup.Written;
import io.millrace.feature.mirror.compare.OffsetRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Replicates new records of this cluster's topics to their original cluster, exactly once: the records and the progress
 * are written there in one transaction. Owned by one thread.
 */
public final class FailbackReplicator implements AutoCloseable {
    /**
     * The group under which the other cluster stores the progress: this cluster's offsets, with a few offset pairs for
     * translation.
     */
    public static final String GROUP = FailbackProgressGroup.ID;

    private static final Duration POLL = Duration.ofMillis(500);

    /** Short, because closing a consumer waits for the fetch that it has sent ahead, past the end of the log. */
    private static final int RANGE_FETCH_WAIT_MS = 20;
    /** Large, because each transaction has a fixed cost on the brokers. */
    private static final int RECORDS_PER_TRANSACTION = 10_000;

    private static final int BYTES_AT_ONCE = 16 << 20;
    private static final int BATCH_BYTES = 128 << 10;

    /** Just below the largest request that a broker accepts by default, so that only the limit of the topic applies to a record. */
    private static final int MAX_REQUEST_BYTES = 96 << 20;

    /**
     * An offset pair is stored after this many records, so a group that resumes at the other cluster re-reads at most
     * this many.
     */
    private static final int OFFSET_SYNC_INTERVAL = 500;

    static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Map<String, Object> here;
    private final Map<String, Object> there;
    private final Admin adminThere;
    private final BoundedConsumer reader;

    /** Keeps a transaction within its timeout on a slow link or under a quota. */
    private final SendWindow window = new SendWindow(SystemClock.INSTANCE);

    private final KafkaProducer<byte[], byte[]> writer;
    private final FailbackOffsetTranslator offsets = new FailbackOffsetTranslator();
    private final FailbackRetention retention = new FailbackRetention(SystemClock.INSTANCE);
    private final ForeignWrites foreign;
    private final Map<TopicPartition, Long> deleted = new HashMap<>();
    private String clusterId = "";

    /** A sent record, with the next local offset. */
    private record Sent(TopicPartition partition, long next, Future<RecordMetadata> there) {}

    /**
     * Connects to both clusters.
     *
     * @param here the Kafka client config for this cluster
     * @param there the Kafka client config for the other cluster
     */
    public FailbackReplicator(Map<String, Object> here, Map<String, Object> there) {
        this.here = here;
        this.there = there;
        this.foreign = new ForeignWrites(there);
        this.adminThere = Admin.create(there);
        this.reader = new BoundedConsumer(consumerSettings(here, IsolationLevel.READ_COMMITTED));
        Map<String, Object> settings = new HashMap<>(there);
        settings.put("transactional.id", GROUP);
        settings.putIfAbsent("compression.type", "lz4");
        settings.putIfAbsent("batch.size", BATCH_BYTES);
        settings.putIfAbsent("max.request.size", MAX_REQUEST_BYTES);
        settings.putIfAbsent("buffer.memory", MAX_REQUEST_BYTES);
        this.writer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    /** A consumer for a range of records that already exist. */
    static KafkaConsumer<byte[], byte[]> rangeReader(Map<String, Object> cluster, IsolationLevel isolation) {
        Map<String, Object> settings = new HashMap<>(cluster);
        settings.putIfAbsent("fetch.max.wait.ms", RANGE_FETCH_WAIT_MS);
        return new KafkaConsumer<>(
                consumerSettings(settings, isolation), new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    private static Map<String, Object> consumerSettings(Map<String, Object> cluster, IsolationLevel isolation) {
        Map<String, Object> settings = new HashMap<>(cluster);
        settings.put("group.id", GROUP); // The consumer does not join this group.
        settings.put("isolation.level", isolation.toString());
        settings.put("auto.offset.reset", "none");
        settings.put("enable.auto.commit", false);
        settings.put("max.poll.records", RECORDS_PER_TRANSACTION);
        settings.put("fetch.max.bytes", BYTES_AT_ONCE);
        return settings;
    }

    /** Resumes from the stored progress, or starts where the logs diverge. */
    public void begin(Set<TopicPartition> partitions) throws ExecutionException, InterruptedException {
        writer.initTransactions(); // This fences any other instance and aborts its open transaction.
        reader.assign(partitions);
        try (Admin adminHere = Admin.create(here)) {
            clusterId = adminHere.describeCluster().clusterId().get();
            retention.load(adminHere, adminThere, partitions);
        }
        new DivergenceFinder(
                        reader,
                        clusterId,
                        adminThere,
                        () -> rangeReader(here, IsolationLevel.READ_COMMITTED),
                        () -> rangeReader(there, IsolationLevel.READ_COMMITTED))
                .seek(partitions, offsets, foreign, deleted);
    }

    /** Writes back the next records, waiting briefly for some, and returns their number. */
    public int step() throws ExecutionException, InterruptedException {
        ConsumerRecords<byte[], byte[]> records = poll();
        if (records.isEmpty()) {
            return 0;
        }
        long sizeBytes = 0;
        for (ConsumerRecord<byte[], byte[]> record : records) {
            retention.check(record);
            sizeBytes += Math.max(0, record.serializedValueSize());
        }
        window.add(sizeBytes);
        writer.beginTransaction();
        Map<TopicPartition, Sent> last = new LinkedHashMap<>();
        Map<TopicPartition, Sent> first = new HashMap<>();
        List<Sent> noted = new ArrayList<>();
        int count = 0;
        for (ConsumerRecord<byte[], byte[]> record : records) {
            TopicPartition partition = new TopicPartition(record.topic(), record.partition());
            Sent sent = new Sent(
                    partition,
                    record.offset() + 1,
                    writer.send(new ProducerRecord<>(
                            record.topic(),
                            record.partition(),
                            record.timestamp(),
                            record.key(),
                            record.value(),
                            record.headers())));
            first.putIfAbsent(partition, sent);
            last.put(partition, sent);
            if (++count % OFFSET_SYNC_INTERVAL == 0) {
                noted.add(sent);
            }
        }
        writer.flush();
        Map<TopicPartition, OffsetAndMetadata> positions = new HashMap<>();
        for (Sent sent : last.values()) {
            TopicPartition partition = sent.partition();
            OffsetRange taken = new OffsetRange(
                    Objects.requireNonNull(first.get(partition)).there().get().offset(),
                    sent.there().get().offset() + 1);
            Written written =
                    foreign.add(partition, taken, records.records(partition).size());
            positions.put(
                    partition,
                    new OffsetAndMetadata(
                            reader.position(partition),
                            FailbackProgressGroup.ownedBy(
                                    FailbackProgressGroup.with(
                                            offsets.checkpoint(partition),
                                            written,
                                            deleted.getOrDefault(partition, 0L)),
                                    clusterId)));
        }
        writer.sendOffsetsToTransaction(positions, reader.groupMetadata());
        writer.commitTransaction();
        window.release(sizeBytes);
        for (Sent sent : noted) {
            offsets.add(sent.partition(), sent.next(), sent.there().get().offset() + 1);
        }
        for (Sent sent : last.values()) {
            offsets.add(
                    sent.partition(),
                    reader.position(sent.partition()),
                    sent.there().get().offset() + 1);
        }
        return records.count();
    }

    /**
     * Polls the next records. Returns none if they were deleted before being written back; the next poll continues with
     * what is left.
     */
    private ConsumerRecords<byte[], byte[]> poll() {
        try {
            reader.limitPolls(Math.min(window.limitBytes(), BYTES_AT_ONCE));
            return reader.poll(POLL);
        } catch (OffsetOutOfRangeException gone) {
            Map<TopicPartition, Long> wanted = gone.offsetOutOfRangePartitions();
            Map<TopicPartition, Long> starts = reader.beginningOffsets(wanted.keySet(), TIMEOUT);
            for (Map.Entry<TopicPartition, Long> partition : wanted.entrySet()) {
                long start = starts.getOrDefault(partition.getKey(), 0L);
                if (start <= partition.getValue()) {
                    throw gone; // The position is past the log end: this cluster has lost records.
                }
                reader.seek(partition.getKey(), start);
                offsets.add(partition.getKey(), start, offsets.translate(partition.getKey(), partition.getValue()));
                deleted.merge(partition.getKey(), start - partition.getValue(), Long::sum);
            }
            return ConsumerRecords.empty();
        }
    }

    /** Records that the rollback is complete, so that one after a later migration does not mistake this progress for its own. */
    public void finish() throws ExecutionException, InterruptedException {
        Map<TopicPartition, OffsetAndMetadata> progress = new HashMap<>(adminThere
                .listConsumerGroupOffsets(GROUP, new ListConsumerGroupOffsetsOptions().requireStable(true))
                .partitionsToOffsetAndMetadata()
                .get());
        progress.keySet().retainAll(reader.assignment());
        progress.values().removeIf(Objects::isNull);
        progress.replaceAll((partition, stored) ->
                new OffsetAndMetadata(stored.offset(), FailbackProgressGroup.finished(stored.metadata())));
        if (!progress.isEmpty()) {
            writer.beginTransaction();
            writer.sendOffsetsToTransaction(progress, reader.groupMetadata());
            writer.commitTransaction();
        }
    }

    /** Returns how many offsets were deleted here before they could be written back. */
    public long deleted() {
        return deleted.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns the number of records not yet written back, including transaction markers. */
    public long lag() {
        Map<TopicPartition, Long> ends = reader.endOffsets(reader.assignment(), TIMEOUT);
        return ends.entrySet().stream()
                .mapToLong(end -> end.getValue() - reader.position(end.getKey(), TIMEOUT))
                .sum();
    }

    /** The partitions to which another producer has written at the other cluster since the cut-over, up to these end offsets. */
    List<TopicPartition> writtenByOthers(Map<TopicPartition, Long> endsThere) {
        return endsThere.entrySet().stream()
                .filter(end -> foreign.upTo(end.getKey(), end.getValue()) > 0)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The first offset that the two clusters do not have in common. */
    long cutOverOffset(TopicPartition partition) {
        return FailbackOffsetTranslator.sharedEnd(offsets.checkpoint(partition));
    }

    /** The offset at the other cluster at which a group resumes that has committed this offset here. */
    long translate(TopicPartition partition, long offset) {
        return offsets.translate(partition, offset);
    }

    /** The next offset to write back. */
    long position(TopicPartition partition) {
        return reader.position(partition, TIMEOUT);
    }

    /**
     * Commits the groups' translated offsets in the other cluster, and returns a difference for each group that failed.
     */
    public List<Difference> commitGroupOffsets(Map<String, Map<TopicPartition, OffsetAndMetadata>> groups)
            throws ExecutionException, InterruptedException {
        return new FailbackOffsetCommitter(adminThere, offsets).commit(groups, reader.assignment());
    }

    @Override
    public void close() {
        writer.close(Duration.ZERO);
        reader.close();
        adminThere.close(Duration.ZERO);
    }
}
