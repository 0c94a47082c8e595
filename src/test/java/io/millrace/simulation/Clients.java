package io.millrace.simulation;

import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicPartition;
import io.millrace.common.file.FileReplacement;
import io.millrace.coordinator.transaction.service.ProducerIdService;
import io.millrace.log.AppendOutcome;
import io.millrace.log.LogState;
import io.millrace.log.record.ControlRecord;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.replica.LeaderState;
import io.millrace.partition.service.AppendCommand;
import io.millrace.partition.service.AppendReply;
import io.millrace.partition.service.FetchCommand;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.FetchedPartition;
import io.millrace.partition.service.TransactionScope;
import io.millrace.simulation.check.Coverage;
import io.millrace.simulation.check.Payload;
import io.millrace.simulation.cluster.SimulatedBroker;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Plain, idempotent and transactional producers, and a read_committed consumer. They use any broker that considers itself the leader,
 * also a deposed one. Each transaction has its own producer ID, and acts as its own coordinator.
 */
final class Clients {
    private static final int TIMEOUT_MS = 1_000;
    private static final int MAX_ATTEMPTS = 4;
    private static final int OTHER_FLUSHES = 64;
    private static final List<Payload.Type> TYPES = List.of(
            Payload.Type.PLAIN,
            Payload.Type.PLAIN,
            Payload.Type.OVERWRITTEN,
            Payload.Type.DELETED,
            Payload.Type.IDEMPOTENT,
            Payload.Type.IDEMPOTENT,
            Payload.Type.COMMITTED,
            Payload.Type.ABORTED);

    private final ActionContext context;

    /** The idempotent producer of each partition, unless it has a batch in flight. */
    private final Map<PartitionId, Sequence> idleProducers = new HashMap<>();

    private final Set<PartitionId> writable = new HashSet<>();
    private long lastId;
    private boolean stopped;

    private record Sequence(long producerId, int next) {}

    private record Batch(PartitionId partition, Payload.Type type, Sequence sequence, List<Payload> payloads) {
        boolean isTransactional() {
            return type == Payload.Type.COMMITTED || type == Payload.Type.ABORTED;
        }

        Batch tombstones() {
            return new Batch(
                    partition,
                    Payload.Type.TOMBSTONE,
                    sequence,
                    payloads.stream()
                            .map(payload -> new Payload(Payload.Type.TOMBSTONE, payload.id()))
                            .toList());
        }

        boolean hasProducerId() {
            return isTransactional() || type == Payload.Type.IDEMPOTENT;
        }
    }

    Clients(ActionContext context) {
        this.context = context;
    }

    /** Sends requests until {@link #stop}, in bursts and with idle periods. */
    void run() {
        if (stopped) {
            return;
        }
        if (context.scenario().usesWal()) {
            context.cluster().serving().forEach(this::demandWal);
        }
        context.withPartition((topic, partition) -> {
            PartitionId id = new PartitionId(topic.id(), partition.partition());
            if (context.random().nextInt(8) == 0) {
                withLeader(id, this::consume);
            } else {
                produce(id, context.oneOf(TYPES));
            }
        });
        if (context.random().nextInt(8) == 0) {
            context.anyOf(context.cluster().serving()).ifPresent(this::requestProducerId);
        }
        context.after(context.random().nextInt(context.oneOf(List.of(3, 50, 100, 400))), this::run);
    }

    /** Stands in for the flushes of other partitions, which make a broker start its write-ahead logs. */
    private void demandWal(SimulatedBroker broker) {
        for (HostedPartition replica : broker.partitions.all()) {
            LogState log = replica.log().components().state();
            log.environment()
                    .writeAheadLogs()
                    .in(FileReplacement.directoryOf(log.directory()))
                    .ifPresent(wal -> {
                        for (int flush = 0; flush < OTHER_FLUSHES; flush++) {
                            wal.onMissed();
                        }
                        if (wal.availableBytes() > 0) {
                            context.checker().coverage.count(Coverage.Event.WAL_AVAILABLE);
                        }
                    });
        }
    }

    private void requestProducerId(SimulatedBroker broker) {
        broker.process.execute(() -> broker.producerIds.next().onSuccess(outcome -> {
            if (outcome instanceof Outcome.Done<ProducerIdService.ProducerIdentity> issued) {
                context.checker().onProducerId(issued.value().producerId());
            }
        }));
    }

    void stop() {
        stopped = true;
        writable.clear();
    }

    /** Returns whether a partition has acknowledged a record since {@link #stop}, and sends one if not. */
    boolean probe(PartitionId id) {
        if (!writable.contains(id)) {
            produce(id, Payload.Type.PLAIN);
        }
        return writable.contains(id);
    }

    private void withLeader(PartitionId id, BiConsumer<SimulatedBroker, HostedPartition> request) {
        List<Runnable> leaders = new ArrayList<>();
        for (SimulatedBroker broker : context.cluster().serving()) {
            broker.partitions
                    .find(id.topicId(), id.partition())
                    .filter(replica -> replica.snapshot().clientError().isEmpty())
                    .ifPresent(replica -> leaders.add(() -> broker.process.execute(() -> {
                        if (broker.isServing() && broker.partitions.contains(replica)) {
                            request.accept(broker, replica);
                        }
                    })));
        }
        context.anyOf(leaders).ifPresent(Runnable::run);
    }

    /** Repeats a request until it completes the promise that it is given, or the attempts are used up. */
    private Future<Void> retry(int attempts, Promise<Void> done, Consumer<Promise<Void>> request) {
        if (attempts == 0) {
            done.tryFail("no attempts left");
        } else if (!done.future().isComplete()) {
            request.accept(done);
            context.after(
                    context.random().nextInt(20, TIMEOUT_MS), () -> retry(stopped ? 0 : attempts - 1, done, request));
        }
        return done.future();
    }

    private void produce(PartitionId id, Payload.Type type) {
        Sequence idle = type == Payload.Type.IDEMPOTENT ? idleProducers.remove(id) : null;
        Sequence sequence = idle != null ? idle : new Sequence(++lastId, 0);
        produce(new Batch(
                id,
                type,
                sequence,
                Stream.generate(() -> new Payload(type, ++lastId))
                        .limit(context.random().nextInt(1, 4))
                        .toList()));
    }

    private void produce(Batch batch) {
        PartitionId id = batch.partition();
        Payload.Type type = batch.type();
        Sequence sequence = batch.sequence();
        AtomicLong timestampMs = new AtomicLong(RecordBatch.NO_TIMESTAMP);
        retry(
                        batch.hasProducerId() ? MAX_ATTEMPTS : 1,
                        Promise.promise(),
                        done -> withLeader(id, (broker, replica) -> send(broker, replica, batch, timestampMs, done)))
                .onComplete(sent -> {
                    if (batch.isTransactional()) {
                        context.after(
                                context.random().nextInt(200),
                                () -> retry(
                                        3 * MAX_ATTEMPTS,
                                        Promise.promise(),
                                        done -> withLeader(
                                                id,
                                                (broker, replica) -> endTransaction(broker, replica, batch, done))));
                    } else if (type == Payload.Type.DELETED) {
                        context.after(context.random().nextInt(TIMEOUT_MS), () -> {
                            if (!stopped) {
                                produce(batch.tombstones());
                            }
                        });
                    } else if (type == Payload.Type.IDEMPOTENT && sent.succeeded()) {
                        idleProducers.put(
                                id,
                                new Sequence(
                                        sequence.producerId(),
                                        sequence.next() + batch.payloads().size()));
                    }
                });
    }

    /** As with a real client, a retry has the timestamp of the first attempt. */
    private void send(
            SimulatedBroker broker, HostedPartition replica, Batch batch, AtomicLong timestampMs, Promise<Void> done) {
        timestampMs.compareAndSet(RecordBatch.NO_TIMESTAMP, broker.clock.nowMs());

        RecordBatchBuilder builder = RecordBatchBuilder.uncompressed(256);
        if (batch.hasProducerId()) {
            builder.producer(
                    batch.sequence().producerId(), (short) 0, batch.sequence().next());
        }
        if (batch.isTransactional()) {
            builder.transactional();
        }
        batch.payloads().forEach(payload -> builder.append(timestampMs.get(), payload.key(), payload.value()));
        boolean acksAll = stopped || batch.hasProducerId() || context.random().nextBoolean();
        int leaderEpoch = replica.snapshot().leaderEpoch();
        AppendCommand command = new AppendCommand(
                replica.topicId(),
                replica.topicPartition().topic(),
                batch.partition().partition(),
                builder.build());
        Optional<TransactionScope> scope =
                batch.isTransactional() ? Optional.of(new TransactionScope("transaction", false)) : Optional.empty();
        broker.produce
                .append(List.of(command), scope, acksAll ? LeaderState.ACKS_ALL : LeaderState.ACKS_LEADER, TIMEOUT_MS)
                .onFailure(broker.process::reportBug)
                .onSuccess(outcomes -> {
                    if (acksAll && outcomes.get(0) instanceof Outcome.Done<AppendReply> reply) {
                        for (int i = 0; i < batch.payloads().size(); i++) {
                            context.checker()
                                    .onAcknowledged(
                                            broker,
                                            replica,
                                            leaderEpoch,
                                            reply.value().baseOffset() + i,
                                            batch.payloads().get(i));
                        }
                        writable.add(batch.partition());
                        done.tryComplete();
                    }
                });
    }

    private static ByteBuffer marker(SimulatedBroker broker, Batch batch) {
        ControlRecord end = new ControlRecord(
                batch.type() == Payload.Type.COMMITTED ? ControlRecord.Type.COMMIT : ControlRecord.Type.ABORT, 0);
        return RecordBatchBuilder.uncompressed(128)
                .producer(batch.sequence().producerId(), (short) 1, RecordBatch.NO_SEQUENCE)
                .transactional()
                .control()
                .append(broker.clock.nowMs(), end)
                .build();
    }

    private static void endTransaction(
            SimulatedBroker broker, HostedPartition replica, Batch batch, Promise<Void> done) {
        replica.coordinatorAppends()
                .appendMarker(
                        broker.process.contextOn("main"),
                        marker(broker, batch),
                        true,
                        broker.clock.nowNanos() + TIMEOUT_MS * Clock.NANOS_PER_MS)
                .onSuccess(outcome -> {
                    if (!(outcome instanceof AppendOutcome.Rejected)) {
                        done.tryComplete();
                    }
                });
    }

    private void consume(SimulatedBroker broker, HostedPartition replica) {
        TopicPartition name = replica.topicPartition();
        long offset =
                context.random().nextLong(replica.snapshot().highWatermark().offset() + 1);
        FetchCommand.PartitionRead read = new FetchCommand.PartitionRead(
                replica.topicId(), name.topic(), name.partition(), offset, 1 << 16, -1, -1);
        broker.fetch
                .fetch(new FetchCommand(FetchIsolation.LAST_STABLE_OFFSET, 1, 1 << 16, 0, List.of(read)))
                .onSuccess(outcomes -> {
                    if (outcomes.get(0) instanceof Outcome.Done<FetchedPartition> fetched) {
                        context.checker().onReadCommitted(replica, fetched.value());
                    }
                });
    }
}
