package io.millrace.bench.comparison;

import io.millrace.testkit.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.record.internal.RecordBatch;

/** Measures a load while the brokers do other work on a second topic, which starts with 200 MB in one replica. Immutable. */
record BesideOtherWork(Load load, Work work) implements Load {
    private static final int RECORDS = 200_000;
    private static final int BACKLOG_RECORDS_PER_SECOND = 50_000;
    private static final int UPDATES_PER_SECOND = 5_000;
    private static final Duration CATCH_UP_INTERVAL = Duration.ofSeconds(10);

    enum Work {
        /** A consumer reads the topic again and again at 50 MB/s. Its files leave the page cache before each pass. */
        BACKLOG,
        /** The topic is compacted, and gets 5 MB/s of updates. */
        COMPACTION,
        /** Every ten seconds, an unthrottled replica is added, and is removed once it is in sync. */
        CATCH_UP
    }

    @Override
    public int minBrokers() {
        return work == Work.CATCH_UP ? 2 : 1;
    }

    @Override
    public long run(Topic topic, Meter meter) throws IOException, InterruptedException, ExecutionException {
        try (Topic other = new Topic(topic.cluster(), "other-" + UUID.randomUUID(), 1)) {
            other.create(
                    1,
                    work == Work.COMPACTION
                            ? Map.of(
                                    "cleanup.policy",
                                    "compact",
                                    "segment.bytes",
                                    "50000000",
                                    "min.cleanable.dirty.ratio",
                                    "0.1")
                            : Map.of());
            new KeyedProducer(Integer.MAX_VALUE, RECORDS).send(other, sent -> sent < RECORDS);
            Disk.sync();
            FutureTask<Long> measured = new FutureTask<>(() -> load.run(topic, meter));
            new Thread(measured, "measured load").start();
            while (meter.isRunning()) {
                switch (work) {
                    case BACKLOG -> readBacklog(other, meter);
                    case COMPACTION ->
                        new KeyedProducer(UPDATES_PER_SECOND, RECORDS).send(other, sent -> meter.isRunning());
                    case CATCH_UP -> addAndRemoveReplica(other);
                }
            }
            long acknowledged = measured.get();
            other.delete();
            return acknowledged;
        }
    }

    private static void readBacklog(Topic topic, Meter meter) throws IOException, InterruptedException {
        Disk.evict(topic.cluster().home(), topic.name());
        AtomicLong offset = new AtomicLong();
        try (Connections connections = new Connections()) {
            var leader = connections.open(topic.leaders().get(0), (_, response) -> {
                for (RecordBatch batch : Frames.fetched(response).batches()) {
                    offset.set(batch.nextOffset());
                }
            });
            for (long startNanos = System.nanoTime(); offset.get() < RECORDS && meter.isRunning(); ) {
                long from = offset.get();
                Await.passing(Duration.ofNanos(
                        startNanos + from * 1_000_000_000 / BACKLOG_RECORDS_PER_SECOND - System.nanoTime()));
                leader.send(Frames.fetch(topic.name(), 0, from));
                connections.drain(() -> offset.get() > from);
            }
        }
    }

    private static void addAndRemoveReplica(Topic topic) throws InterruptedException, ExecutionException {
        long startNanos = System.nanoTime();
        topic.reassign(List.of(1, 2));
        topic.reassign(List.of(1));
        Await.passing(CATCH_UP_INTERVAL.minusNanos(System.nanoTime() - startNanos));
    }
}
