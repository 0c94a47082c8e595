package io.millrace.feature.schedules.delivery;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.millrace.common.Clock;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.transaction.ProducerIdentity;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A transaction coordinator, a schedule partition, two target partitions and a DLQ. Each request, response and marker
 * is a separate event, and events run in random order. Confined to the test's thread.
 */
final class SimulatedCluster {
    static final TopicPartition SOURCE = new TopicPartition("later", 0);
    static final TopicPartition DLQ = new TopicPartition("later.dlq", 0);
    static final List<TopicPartition> TARGETS =
            List.of(new TopicPartition("orders", 0), new TopicPartition("orders", 1));

    /** The target rejects a batch that has a value with this prefix. */
    static final String INVALID = "invalid";

    private static final long PRODUCER_ID = 1;

    private final Random random;
    private final Map<TopicPartition, SimulatedLog> logs = new HashMap<>();
    private final List<Runnable> events = new ArrayList<>();
    private final Set<TopicPartition> inTransaction = new LinkedHashSet<>();
    private short epoch;
    private int markersInFlight;
    private int committedEpoch = -1;
    private int leaderEpoch;
    private boolean faulty = true;
    private boolean targetOffline;

    SimulatedCluster(Random random) {
        this.random = random;
    }

    SimulatedLog log(TopicPartition partition) {
        return logs.computeIfAbsent(partition, absent -> new SimulatedLog());
    }

    boolean runEvent() {
        if (events.isEmpty()) {
            return false;
        }
        events.remove(random.nextInt(events.size())).run();
        return true;
    }

    void toggleTarget() {
        targetOffline = !targetOffline;
    }

    void heal() {
        faulty = false;
        targetOffline = false;
    }

    void timeOutTransaction() {
        if (!inTransaction.isEmpty()) {
            endTransaction(false);
        }
    }

    /** Starts a leader epoch. {@code neverEarly} checks each record against the wall-clock time at which it was planned. */
    Leader elect(Clock clock, ObjLongConsumer<Map<String, String>> neverEarly) {
        if (random.nextBoolean()) {
            log(SOURCE).truncateToHighWatermark();
        }
        return new Leader(++leaderEpoch, clock, neverEarly);
    }

    private void endTransaction(boolean commit) {
        committedEpoch = commit ? epoch : -1;
        short markerEpoch = ++epoch;
        for (TopicPartition partition : inTransaction) {
            markersInFlight++;
            events.add(() -> {
                log(partition).end(PRODUCER_ID, markerEpoch, commit);
                markersInFlight--;
            });
        }
        inTransaction.clear();
    }

    private static <T> Outcome<T> error(Reason reason) {
        return Outcome.refused(reason, reason.name());
    }

    private static <T> Optional<OperationError> errorOf(Outcome<T> outcome) {
        return outcome instanceof Outcome.Refused<T> refused ? Optional.of(refused.error()) : Optional.empty();
    }

    /** The cluster as one leader sees it. A dead leader's requests still run, but it receives no responses. */
    final class Leader implements DeliveryCluster {
        private final int ownEpoch;
        private final Clock clock;
        private final ObjLongConsumer<Map<String, String>> neverEarly;
        private long plannedAtMs;
        private boolean dead;

        private Leader(int ownEpoch, Clock clock, ObjLongConsumer<Map<String, String>> neverEarly) {
            this.ownEpoch = ownEpoch;
            this.clock = clock;
            this.neverEarly = neverEarly;
        }

        void kill() {
            dead = true;
        }

        @Override
        public Future<Outcome<ProducerIdentity>> initProducer() {
            return request(() -> {
                timeOutTransaction();
                return markersInFlight > 0
                        ? error(Reason.CONCURRENT_TRANSACTIONS)
                        : Outcome.done(new ProducerIdentity(PRODUCER_ID, ++epoch));
            });
        }

        @Override
        public Future<Optional<OperationError>> addPartitions(
                ProducerIdentity producer, List<TopicPartition> partitions) {
            return this.<Boolean>request(() -> producer.epoch() != epoch
                            ? error(Reason.PRODUCER_FENCED)
                            : markersInFlight > 0
                                    ? error(Reason.CONCURRENT_TRANSACTIONS)
                                    : Outcome.done(inTransaction.addAll(partitions)))
                    .map(SimulatedCluster::errorOf);
        }

        @Override
        public Future<Optional<OperationError>> append(TopicPartition partition, ByteBuffer batch) {
            List<Map<String, String>> records = assertDoesNotThrow(() -> SimulatedLog.recordsOf(batch));
            records.forEach(record -> neverEarly.accept(record, plannedAtMs));
            return this.<Long>request(() -> {
                        if (!partition.equals(DLQ)
                                && records.stream()
                                        .anyMatch(record ->
                                                record.getOrDefault("value", "").startsWith(INVALID))) {
                            return error(Reason.INVALID_RECORD);
                        }
                        return faulty && !partition.equals(DLQ) && random.nextInt(15) == 0
                                ? error(Reason.DISK_FULL)
                                : log(partition).append(batch);
                    })
                    .map(SimulatedCluster::errorOf);
        }

        @Override
        public Future<Outcome<Long>> appendProgress(ByteBuffer batch) {
            return this.<Long>request(
                            () -> ownEpoch == leaderEpoch ? log(SOURCE).append(batch) : error(Reason.NOT_LEADER))
                    .compose(appended -> appended instanceof Outcome.Refused<Long>
                            ? Future.succeededFuture(appended)
                            : request(() -> replicate(appended)));
        }

        private Outcome<Long> replicate(Outcome<Long> appended) {
            if (ownEpoch != leaderEpoch) {
                return error(Reason.NOT_LEADER);
            }
            log(SOURCE).commit();
            return appended;
        }

        @Override
        public Future<Outcome<ProducerIdentity>> end(ProducerIdentity producer, boolean commit) {
            return request(() -> {
                if (producer.epoch() == epoch && !inTransaction.isEmpty()) {
                    endTransaction(commit);
                } else if (!commit || producer.epoch() != committedEpoch || epoch != committedEpoch + 1) {
                    return error(Reason.PRODUCER_FENCED);
                }
                return Outcome.done(new ProducerIdentity(PRODUCER_ID, epoch));
            });
        }

        @Override
        public Outcome<TopicPartition> targetOf(@Nullable ByteBuffer key) {
            plannedAtMs = clock.nowMs();
            int partition = key == null ? 0 : 1;
            return targetOffline && partition == 1
                    ? error(Reason.LEADER_NOT_AVAILABLE)
                    : Outcome.done(TARGETS.get(partition));
        }

        @Override
        public Future<Outcome<TopicPartition>> deadLetterPartition() {
            return request(() -> Outcome.done(DLQ));
        }

        @Override
        public Future<Void> pause(long delayMs) {
            return request(() -> Outcome.done(true)).mapEmpty();
        }

        /** Runs a request in a later event, and again while markers are in flight. It can time out before or after it runs. */
        private <T> Future<Outcome<T>> request(Supplier<Outcome<T>> work) {
            Promise<Outcome<T>> response = Promise.promise();
            if (faulty && random.nextInt(20) == 0) {
                respond(response, error(Reason.TIMED_OUT));
            }
            execute(work, response);
            return response.future();
        }

        private <T> void execute(Supplier<Outcome<T>> work, Promise<Outcome<T>> response) {
            events.add(() -> {
                Outcome<T> outcome = work.get();
                if (errorOf(outcome)
                        .filter(error -> error.reason() == Reason.CONCURRENT_TRANSACTIONS)
                        .isPresent()) {
                    execute(work, response);
                } else {
                    respond(response, outcome);
                }
            });
        }

        private <T> void respond(Promise<Outcome<T>> response, Outcome<T> outcome) {
            events.add(() -> {
                if (!dead) {
                    response.tryComplete(outcome);
                }
            });
        }
    }
}
