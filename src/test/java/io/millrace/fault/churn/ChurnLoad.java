package io.millrace.fault.churn;

import io.millrace.fault.churn.ChurnTotals.Event;
import io.millrace.fault.churn.SentRecord.Writer;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * Runs the workload from its construction until it is closed, and continues a {@link ChurnHistory}. A request that fails is counted and
 * has an unknown outcome. Owned by one thread; runs one thread for each activity.
 */
public final class ChurnLoad implements AutoCloseable {
    private static final int SMALL_RECORDS_PER_ROUND = 8;
    private static final int SMALL_BYTES_MAX = 400;
    private static final int LARGE_BYTES = 300_000;
    private static final int ROUNDS_PER_LARGE_RECORD = 40;
    private static final int KEYS = 8;

    private final ChurnTarget target;
    private final ChurnHistory history;
    private final ChurnTotals totals;
    private final Admin admin;
    private final ChurnOperations operations;
    private final ChurnWriter idempotent;
    private final ChurnWriter leaderOnly;
    private final List<PartitionLedger> spread;
    private final List<PartitionLedger> retained;
    private final List<PartitionLedger> compacted;
    private final List<PartitionLedger> permanent;
    private final List<Thread> threads = new ArrayList<>();
    private final Queue<Long> operationTimes = new ConcurrentLinkedQueue<>();
    private final Queue<Throwable> fatal = new ConcurrentLinkedQueue<>();
    private @Nullable ChurnWriter transactional;
    private volatile boolean stopping;

    private interface Activity {
        void run(int round, Random random) throws ExecutionException, InterruptedException;
    }

    /** Creates the topics that do not exist, and starts. */
    public ChurnLoad(ChurnTarget target, ChurnHistory history, ChurnTotals totals, long seed) {
        this.target = target;
        this.history = history;
        this.totals = totals;
        this.admin = Clients.admin(target.bootstrap());
        this.operations = new ChurnOperations(admin, target, history, totals);
        this.spread = partitionsOf(ChurnTopic.SPREAD);
        this.retained = partitionsOf(ChurnTopic.RETAINED);
        this.compacted = partitionsOf(ChurnTopic.COMPACTED);
        this.permanent =
                Stream.of(spread, retained, compacted).flatMap(List::stream).toList();
        this.idempotent = writer(Writer.IDEMPOTENT);
        this.leaderOnly = writer(Writer.LEADER_ONLY);
        Random seeds = new Random(seed);
        start("writes", 1, seeds, this::write);
        start("transactions", 5, seeds, this::transact);
        start("record deletions", 20, seeds, this::deleteRecords);
        start("topic recreations", 20, seeds, this::recreate);
        if (target.brokers().get(0).size() > 1) {
            start("directory moves", 20, seeds, this::move);
        }
    }

    private List<PartitionLedger> partitionsOf(ChurnTopic topic) {
        return history.current(topic).orElseGet(() -> operations.create(topic)).partitions();
    }

    private ChurnWriter writer(Writer kind) {
        return new ChurnWriter(kind, target, history, totals);
    }

    private void start(String name, int pauseRounds, Random seeds, Activity activity) {
        Random random = new Random(seeds.nextLong());
        Thread thread = new Thread(() -> repeat(pauseRounds, random, activity), "churn: " + name);
        thread.setUncaughtExceptionHandler((dead, failure) -> fatal.add(failure));
        threads.add(thread);
        thread.start();
    }

    private void repeat(int pauseRounds, Random random, Activity activity) {
        for (int round = 0; !stopping; round++) {
            try {
                activity.run(round, random);
            } catch (ExecutionException | KafkaException failed) {
                totals.count(Event.FAILED_OPERATIONS);
            } catch (InterruptedException interrupted) {
                throw new AssertionError(interrupted);
            }
            Await.passing(target.round().multipliedBy(pauseRounds));
        }
    }

    private void write(int round, Random random) {
        for (int record = 0; record < SMALL_RECORDS_PER_ROUND; record++) {
            idempotent.send(any(spread, random), "small", random.nextInt(SMALL_BYTES_MAX), null);
        }
        leaderOnly.send(any(spread, random), "unsafe", random.nextInt(SMALL_BYTES_MAX), null);
        idempotent.send(any(retained, random), "expiring", SMALL_BYTES_MAX, null);
        boolean isTombstone = random.nextInt(3) == 0;
        // The keys change over time, so that some tombstones stay the last record of their key until they are removed.
        String key = "key-" + (round / 50 + random.nextInt(KEYS));
        idempotent.send(any(compacted, random), key, isTombstone ? SentRecord.TOMBSTONE : 100, null);
        if (isTombstone) {
            totals.count(Event.TOMBSTONES);
        }
        if (round % ROUNDS_PER_LARGE_RECORD == ROUNDS_PER_LARGE_RECORD / 2) {
            idempotent.send(spread.get(random.nextInt(2)), "large", LARGE_BYTES, null);
            totals.count(Event.LARGE_RECORDS);
        }
    }

    private void transact(int round, Random random) {
        ChurnWriter writer = transactional;
        try {
            if (writer == null) {
                writer = writer(Writer.TRANSACTIONAL);
                writer.producer().initTransactions();
                transactional = writer;
            }
            Attempt commit = new Attempt();
            writer.producer().beginTransaction();
            for (int record = 0; record < 4; record++) {
                writer.send(any(spread, random), "transactional", random.nextInt(SMALL_BYTES_MAX), commit);
            }
            writer.producer().flush();
            if (round % 3 == 1) {
                writer.producer().abortTransaction();
                totals.count(Event.ABORTS);
            } else {
                commit.begin(target.time());
                writer.producer().commitTransaction();
                commit.acknowledge(target.time());
                totals.count(Event.COMMITS);
            }
        } catch (KafkaException failed) {
            transactional = null;
            if (writer != null) {
                writer.abandon();
            }
            throw failed;
        }
    }

    private void deleteRecords(int round, Random random) throws InterruptedException {
        operations.deleteRecords(
                Stream.generate(() -> any(permanent, random)).limit(3).toList(), random);
        operationTimes.add(target.time());
    }

    /** All records have the same size, so that those of an earlier incarnation would fit exactly into the new segments. */
    private void recreate(int round, Random random) {
        Optional<Incarnation> previous = history.current(ChurnTopic.RECREATED);
        if (previous.isPresent()) {
            operations.delete(previous.get());
            operationTimes.add(target.time());
        }
        Incarnation created = operations.create(ChurnTopic.RECREATED);
        operationTimes.add(target.time());
        totals.count(Event.TOPIC_RECREATIONS);
        try (ChurnWriter writer = writer(Writer.IDEMPOTENT)) {
            for (int batches = random.nextInt(1, 6); batches > 0; batches--) {
                created.partitions().forEach(ledger -> writer.send(ledger, "same", 100, null));
                writer.producer().flush();
            }
        }
    }

    /** Half of the replicas are moved back at once, to where their old directory was a moment ago. */
    private void move(int round, Random random) throws ExecutionException, InterruptedException {
        PartitionLedger ledger = any(random.nextBoolean() ? spread : any(List.of(retained, compacted), random), random);
        int broker = 1 + random.nextInt(target.brokers().size());
        for (int moves = 1 + round % 2; moves > 0; moves--) {
            operations.move(ledger.partition(), broker);
            operationTimes.add(target.time());
        }
    }

    private static <T> T any(List<T> all, Random random) {
        return all.get(random.nextInt(all.size()));
    }

    /** Returns the times at which deletions, creations and moves ended. A crash is most dangerous around them. */
    public List<Long> operationTimes() {
        return List.copyOf(operationTimes);
    }

    /** Returns when no request is in flight. */
    @Override
    public void close() {
        stopping = true;
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        idempotent.close();
        leaderOnly.close();
        if (transactional != null) {
            transactional.close();
        }
        admin.close();
        Throwable failure = fatal.poll();
        if (failure != null) {
            throw new AssertionError("the workload failed: " + failure, failure);
        }
    }
}
