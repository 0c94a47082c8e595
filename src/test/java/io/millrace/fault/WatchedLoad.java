package io.millrace.fault;

import io.millrace.fault.history.HistoryChecker;
import io.millrace.fault.history.JepsenHistory;
import io.millrace.fault.history.JepsenHistory.Seen;
import io.millrace.fault.history.LiveCheck;
import io.millrace.fault.history.Outages;
import io.millrace.fault.history.Outages.Silence;
import io.millrace.fault.history.PartitionHistory;
import io.millrace.fault.history.Sightings;
import io.millrace.fault.history.Verdict;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;

/**
 * An idempotent producer with acks=all that never stops, and a reader at the end of each partition, with a record of all
 * that they see. A partition that does not answer does not keep the others from being written. Owned by one thread; sends
 * and reads on two of its own.
 */
public final class WatchedLoad implements AutoCloseable {
    private static final int OUTSTANDING_MAX = 200;
    private static final long ROUND_NANOS = Pace.of(Duration.ofMillis(5)).toNanos();
    private static final int ROUNDS_PER_BURST = 8;
    private static final int END_INTERVAL_MS = 250;
    private static final Duration FLOW_PATIENCE = Duration.ofMinutes(3).plus(Pace.added(Duration.ofSeconds(5)));
    private static final Duration STOP_PATIENCE = Duration.ofMinutes(2);
    private static final String FILLER = " " + "x".repeat(1_000);
    private static final int SMALL_FILLER_BYTES = 100;

    private final String bootstrap;
    private final List<TopicPartition> partitions;
    private final List<PartitionHistory> histories;
    private final List<Semaphore> room;
    private final AtomicLongArray acknowledged;
    private final KafkaProducer<String, String> producer;
    private final KafkaConsumer<String, String> reader;
    private final ConcurrentLinkedQueue<String> failures = new ConcurrentLinkedQueue<>();
    private final Thread sending;
    private final Thread reading;
    private final @Nullable JepsenHistory forOthers;
    private volatile boolean stopping;
    private volatile String filler = FILLER;
    private volatile long roundNanos = ROUND_NANOS;
    private volatile int burst = Pace.burst();

    public WatchedLoad(String bootstrap, String topic, int partitionCount) {
        this(bootstrap, topic, partitionCount, null);
    }

    /** One that also writes down what happens for other judges. */
    public WatchedLoad(String bootstrap, String topic, int partitionCount, @Nullable JepsenHistory forOthers) {
        this(
                bootstrap,
                topic,
                IntStream.range(0, partitionCount)
                        .mapToObj(partition -> new PartitionHistory(topic + "-" + partition))
                        .toList(),
                forOthers);
    }

    /** Goes on with what others have begun, who have ended; a history for each partition. */
    public WatchedLoad(String bootstrap, String topic, List<PartitionHistory> histories) {
        this(bootstrap, topic, histories, null);
    }

    private WatchedLoad(
            String bootstrap, String topic, List<PartitionHistory> histories, @Nullable JepsenHistory forOthers) {
        int partitionCount = histories.size();
        this.bootstrap = bootstrap;
        this.forOthers = forOthers;
        this.partitions = IntStream.range(0, partitionCount)
                .mapToObj(partition -> new TopicPartition(topic, partition))
                .toList();
        this.histories = histories;
        this.room = Stream.generate(() -> new Semaphore(OUTSTANDING_MAX))
                .limit(partitionCount)
                .toList();
        this.acknowledged = new AtomicLongArray(partitionCount);
        this.producer = Clients.producer(
                bootstrap,
                Map.of(
                        "request.timeout.ms", 3_000,
                        "delivery.timeout.ms", Pace.CLIENT_PATIENCE_MS,
                        "max.block.ms", Pace.CLIENT_PATIENCE_MS,
                        "reconnect.backoff.ms", 20,
                        "reconnect.backoff.max.ms", 200,
                        "socket.connection.setup.timeout.ms", 1_000,
                        "batch.size", 16_000,
                        "linger.ms", 1));
        this.reader = Clients.consumer(
                bootstrap,
                Map.of(
                        "request.timeout.ms", 3_000,
                        "fetch.max.wait.ms", 200,
                        "reconnect.backoff.max.ms", 200,
                        "socket.connection.setup.timeout.ms", 1_000));
        this.sending = new Thread(this::sendUntilStopped, "watched load: producer");
        this.reading = new Thread(this::readUntilStopped, "watched load: reader");
        sending.start();
        reading.start();
    }

    /** Sends as many records in fewer requests, which leaves CPU time for a broker that starts. */
    WatchedLoad inBursts() {
        burst = Pace.burst() * ROUNDS_PER_BURST;
        roundNanos = ROUND_NANOS * ROUNDS_PER_BURST;
        return this;
    }

    /** Keeps the logs small, for a run that copies them many times. */
    void useSmallRecords() {
        filler = FILLER.substring(0, SMALL_FILLER_BYTES);
    }

    /** Writes no more than so many bytes in that time: all records are kept, to be compared at the end. */
    void limitTo(long bytes, Duration time) {
        long rounds = bytes / FILLER.length() / partitions.size() / burst;
        roundNanos = Math.max(ROUND_NANOS, time.toNanos() / rounds);
    }

    private void sendUntilStopped() {
        try {
            while (!stopping) {
                for (int partition = 0; partition < partitions.size(); partition++) {
                    sendBurst(partition);
                }
                LockSupport.parkNanos(roundNanos);
            }
        } catch (RuntimeException e) {
            failures.add("the producer died: " + e);
        }
    }

    private void sendBurst(int partition) {
        for (int sent = 0; sent < burst && room.get(partition).tryAcquire(); sent++) {
            send(partition);
        }
    }

    private void send(int partition) {
        PartitionHistory history = histories.get(partition);
        long sequence = history.nextSequence();
        var record = new ProducerRecord<String, String>(
                partitions.get(partition).topic(), partition, null, sequence + filler);
        int process = forOthers == null ? 0 : forOthers.send(partition, sequence);
        var _ = producer.send(record, (metadata, failure) -> {
            room.get(partition).release();
            if (failure != null) {
                if (forOthers != null) {
                    forOthers.unknown(process, partition, sequence);
                }
                failures.add("%s: record %s was given up: %s".formatted(history.partition(), sequence, failure));
                return;
            }
            long offset = metadata.hasOffset() ? metadata.offset() : Sightings.NO_OFFSET;
            history.acknowledged().add(sequence, offset, nowMs());
            LiveCheck.afterAcknowledgment(history).ifPresent(FaultReport::announce);
            if (forOthers != null) {
                forOthers.sent(process, partition, sequence, offset);
            }
            acknowledged.incrementAndGet(partition);
        });
    }

    private void readUntilStopped() {
        try {
            reader.assign(partitions);
            for (TopicPartition partition : partitions) {
                Sightings before = histories.get(partition.partition()).read();
                reader.seek(partition, before.size() == 0 ? 0 : before.offset(before.size() - 1) + 1);
            }
            tellOthers(history -> history.assign(partitions.size()));
            long endsAtMs = 0;
            while (!stopping) {
                List<Seen> seen = new ArrayList<>();
                for (ConsumerRecord<String, String> record : reader.poll(Duration.ofMillis(END_INTERVAL_MS))) {
                    note(record, histories.get(record.partition()).read());
                    LiveCheck.afterRead(histories.get(record.partition())).ifPresent(FaultReport::announce);
                    seen.add(new Seen(record.partition(), record.offset(), sequence(record)));
                }
                tellOthers(history -> history.polled(seen));
                if (nowMs() >= endsAtMs) {
                    noteEnds();
                    endsAtMs = nowMs() + END_INTERVAL_MS * (long) Pace.burst();
                }
            }
        } catch (RuntimeException e) {
            failures.add("the reader died: " + e);
        }
    }

    private void noteEnds() {
        try {
            reader.endOffsets(partitions, Duration.ofMillis(END_INTERVAL_MS)).forEach((partition, end) -> {
                PartitionHistory history = histories.get(partition.partition());
                history.ends().add(0, end, nowMs());
                LiveCheck.afterEndOffset(history).ifPresent(FaultReport::announce);
            });
        } catch (RetriableException noAnswer) {
            // A partition without a leader has no end to tell: the next round asks again.
        }
    }

    private void tellOthers(Consumer<JepsenHistory> what) {
        if (forOthers != null) {
            what.accept(forOthers);
        }
    }

    private static void note(ConsumerRecord<String, String> record, Sightings where) {
        where.add(sequence(record), record.offset(), nowMs());
    }

    private static long sequence(ConsumerRecord<String, String> record) {
        String value = record.value();
        return Long.parseLong(value.substring(0, value.indexOf(' ')));
    }

    /** Waits until every partition has acknowledged some more records. */
    public void awaitFlow(int records) {
        long[] before = IntStream.range(0, partitions.size())
                .mapToLong(acknowledged::get)
                .toArray();
        for (int i = 0; i < partitions.size(); i++) {
            int partition = i;
            long enough = before[partition] + records;
            Await.until(
                    partitions.get(partition) + " is written to",
                    FLOW_PATIENCE,
                    () -> acknowledged.get(partition) >= enough || !failures.isEmpty());
        }
        failOnFailures();
    }

    private void failOnFailures() {
        if (!failures.isEmpty()) {
            throw new AssertionError(
                    "clients saw errors: " + failures.stream().limit(10).toList());
        }
    }

    /** Stops, reads all partitions from the start, and judges; to be called once every node is there. */
    public Verdict stopAndJudge() throws InterruptedException {
        stop();
        Verdict verdict = judge(bootstrap, partitions, histories);
        tellOthers(history -> history.readAgain(histories));
        return verdict;
    }

    /** Stops when all that was sent is acknowledged. */
    public void stop() throws InterruptedException {
        stopping = true;
        sending.join(STOP_PATIENCE.toMillis());
        producer.close(STOP_PATIENCE);
        reading.join(STOP_PATIENCE.toMillis());
        failOnFailures();
    }

    /** Compares what was seen with the logs as they are at a cluster. */
    public static Verdict judge(String bootstrap, List<TopicPartition> partitions, List<PartitionHistory> histories) {
        Verdict verdict = Verdict.BLANK;
        for (int partition = 0; partition < partitions.size(); partition++) {
            readLog(
                    bootstrap,
                    partitions.get(partition),
                    histories.get(partition).log());
            verdict = verdict.and(HistoryChecker.check(histories.get(partition)));
        }
        return verdict;
    }

    private static void readLog(String bootstrap, TopicPartition partition, Sightings log) {
        try (var consumer = Clients.consumer(bootstrap, Map.of())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(500)).forEach(record -> note(record, log));
            }
        }
    }

    /** Longest silence of any partition that began in a window; only when this has stopped. */
    long longestSilenceMs(long fromMs, long toMs) {
        List<Long> silences = new ArrayList<>();
        histories.forEach(history -> silences.add(Outages.longestMs(history.acknowledged(), fromMs, toMs)));
        return Outages.percentile(silences, 100);
    }

    /** Which partitions were silent for longer than a time, from when on and until when, in seconds since the beginning of a window. */
    List<String> silences(long leastMs, long fromMs, long toMs) {
        List<String> silences = new ArrayList<>();
        for (PartitionHistory history : histories) {
            for (Silence silence : Outages.longerThan(leastMs, history.acknowledged(), fromMs, toMs)) {
                silences.add(String.format(
                        Locale.ROOT,
                        "%s from %.1f to %.1f s",
                        history.partition(),
                        (silence.fromMs() - fromMs) / 1e3,
                        (silence.toMs() - fromMs) / 1e3));
            }
        }
        return silences;
    }

    /** Monotonic time, the one that acknowledgements are noted with. */
    public static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public void close() {
        stopping = true;
        producer.close(Duration.ZERO);
        try {
            sending.join(STOP_PATIENCE.toMillis());
            reading.join(STOP_PATIENCE.toMillis());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        reader.close();
    }
}
