package io.millrace.feature.schedules.delivery;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.millrace.common.Clock;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.transaction.ProducerIdentity;
import io.millrace.feature.schedules.index.ScheduledRecord;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;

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

    private static final long FIRST_PRODUCER_ID = 10;

    private final Random random;
    private final Map<TopicPartition, SimulatedLog> logs = new HashMap<>();
    private final List<Runnable> events = new ArrayList<>();
    private final Map<Integer, TransactionalId> ids = new TreeMap<>();
    private final Set<TopicPartition> failing = new HashSet<>();
    private final List<Runnable> blockedMarkers = new ArrayList<>();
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

    /** Makes a partition reject markers and delivered records, although the metadata shows it as available. */
    void fail(TopicPartition partition) {
        failing.add(partition);
    }

    void repair() {
        failing.clear();
        events.addAll(blockedMarkers);
        blockedMarkers.clear();
    }

    void heal() {
        repair();
        faulty = false;
        targetOffline = false;
    }

    void timeOutTransaction() {
        ids.values().forEach(TransactionalId::abortIfOpen);
    }

    /** Starts a leader epoch. {@code neverEarly} checks each record against the wall-clock time at which it was planned. */
    Leader elect(Clock clock, ObjLongConsumer<Map<String, String>> neverEarly) {
        if (random.nextBoolean()) {
            log(SOURCE).truncateToHighWatermark();
        }
        return new Leader(++leaderEpoch, clock, neverEarly);
    }

    /** The coordinator's state of one transactional ID. */
    private final class TransactionalId {
        private final long producerId;
        private final Set<TopicPartition> partitions = new LinkedHashSet<>();
        private short epoch;
        private int markersInFlight;
        private int committedEpoch = -1;

        TransactionalId(int slot) {
            this.producerId = FIRST_PRODUCER_ID + slot;
        }

        void abortIfOpen() {
            if (!partitions.isEmpty()) {
                end(false);
            }
        }

        void end(boolean commit) {
            committedEpoch = commit ? epoch : -1;
            short markerEpoch = ++epoch;
            for (TopicPartition partition : partitions) {
                markersInFlight++;
                Runnable marker = () -> {
                    log(partition).end(producerId, markerEpoch, commit);
                    markersInFlight--;
                };
                (failing.contains(partition) ? blockedMarkers : events).add(marker);
            }
            partitions.clear();
        }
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
        private TransactionalId id = new TransactionalId(0);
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
        public Future<Outcome<ProducerIdentity>> initProducer(int slot) {
            TransactionalId used = ids.computeIfAbsent(slot, TransactionalId::new);
            id = used;
            return request(() -> {
                used.abortIfOpen();
                return used.markersInFlight > 0
                        ? error(Reason.CONCURRENT_TRANSACTIONS)
                        : Outcome.done(new ProducerIdentity(used.producerId, ++used.epoch));
            });
        }

        @Override
        public Future<Optional<OperationError>> addPartitions(
                ProducerIdentity producer, List<TopicPartition> partitions) {
            TransactionalId used = id;
            return this.<Boolean>request(() -> producer.epoch() != used.epoch
                            ? error(Reason.PRODUCER_FENCED)
                            : used.markersInFlight > 0
                                    ? error(Reason.CONCURRENT_TRANSACTIONS)
                                    : Outcome.done(used.partitions.addAll(partitions)))
                    .map(SimulatedCluster::errorOf);
        }

        @Override
        public Future<Optional<OperationError>> append(TopicPartition partition, ByteBuffer batch) {
            List<Map<String, String>> records = assertDoesNotThrow(() -> SimulatedLog.recordsOf(batch));
            records.forEach(record -> neverEarly.accept(record, plannedAtMs));
            return this.<Long>request(() -> {
                        if (failing.contains(partition)) {
                            return error(Reason.STORAGE_ERROR);
                        }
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
            TransactionalId used = id;
            return request(() -> {
                if (producer.epoch() == used.epoch && !used.partitions.isEmpty()) {
                    used.end(commit);
                } else if (!commit
                        || producer.epoch() != used.committedEpoch
                        || used.epoch != used.committedEpoch + 1) {
                    return error(Reason.PRODUCER_FENCED);
                }
                return Outcome.done(new ProducerIdentity(used.producerId, used.epoch));
            });
        }

        @Override
        public Function<ScheduledRecord, Outcome<TopicPartition>> targets() {
            plannedAtMs = clock.nowMs();
            return record -> {
                int partition = record.key() == null ? 0 : 1;
                return targetOffline && partition == 1
                        ? error(Reason.LEADER_NOT_AVAILABLE)
                        : Outcome.done(TARGETS.get(partition));
            };
        }

        @Override
        public Future<Outcome<TopicPartition>> deadLetterPartition() {
            return request(() -> Outcome.done(DLQ));
        }

        @Override
        public Future<Void> pause(long delayMs) {
            return request(() -> Outcome.done(true)).mapEmpty();
        }

        /** Runs a request in a later event, and again while markers are in flight and none is blocked. It can time out before or after it runs. */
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
                if (blockedMarkers.isEmpty()
                        && errorOf(outcome)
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
