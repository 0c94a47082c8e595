package io.millrace.simulation.check;

import io.millrace.common.ActiveProducer;
import io.millrace.common.PartitionId;
import io.millrace.log.PartitionLog;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.waiting.PartitionSnapshot;
import io.millrace.simulation.check.Coverage.Event;
import io.millrace.simulation.check.Violation.Kind;
import io.millrace.simulation.cluster.SimulatedBroker;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Compares each state that one replica publishes with the partition's history. */
final class ReplicaObserver {
    private final SimulatedBroker broker;
    private final HostedPartition replica;
    private final SafetyChecker checker;
    private final PartitionId id;
    private @Nullable PartitionSnapshot last;
    private long checkedEnd;
    private long flushedEnd;

    /** The producers when the log was last seen fully flushed. A crash can leave half an append in the memory of the dead process. */
    private List<Long> flushedProducers = List.of();

    /** The first offsets of the records below the high watermark whose marker or tombstone is not, by its payload. */
    private final Map<Payload, Long> awaited = new HashMap<>();

    /** The count of the machine's disk faults when this replica was opened. */
    private final int diskFaultsBefore;

    ReplicaObserver(SimulatedBroker broker, HostedPartition replica, SafetyChecker checker) {
        this.broker = broker;
        this.replica = replica;
        this.checker = checker;
        this.id = SafetyChecker.idOf(replica);
        this.diskFaultsBefore = checker.diskFaults(broker.id());
    }

    @SuppressWarnings("ReferenceEquality") // Runs after every task, and an unchanged snapshot is the same object.
    void observe() {
        PartitionSnapshot before = last;
        PartitionSnapshot now = replica.snapshot();
        if (now == before) {
            return;
        }
        last = now;
        flushedEnd = replica.log().flushedEnd().offset();
        if (flushedEnd == replica.log().logEnd().offset()) {
            flushedProducers = producersOf(replica.log());
        }
        PartitionHistory history = checker.history(id);
        history.onLogEnd(broker, replica.log().logEnd().offset());
        Optional<PartitionRegistration> partition = checker.registration(id);
        if (partition.isEmpty()) {
            return;
        }
        // No fault changes the bytes of a batch. A deleted segment is reported at position 0.
        replica.log()
                .corruption()
                .first()
                .filter(found -> found.position() > 0)
                .ifPresent(found -> history.fail(Kind.LOG_CORRUPTED, found.describe()));
        if (before == null && partition.get().replicas().contains(broker.id())) {
            history.onOpened(broker.id(), this)
                    .filter(previous -> !previous.broker.process.isAlive())
                    .ifPresent(previous -> checkRecovery(history, previous));
        }
        long tombstoneWatermark = replica.log().swap().tombstoneWatermark();
        checker.coverage.countIf(tombstoneWatermark > 0, Event.TOMBSTONES_REMOVED);
        history.checkTombstones(broker.id(), tombstoneWatermark);
        boolean leads = now.clientError().isEmpty();
        long highWatermark = now.highWatermark().offset();
        if (before == null || before.leaderEpoch() != now.leaderEpoch()) {
            checkedEnd = 0;
            awaited.clear();
            if (leads) {
                checker.ids.onLeader(id, now.leaderEpoch());
                history.checkDeletions(broker.id(), now, partition.get().uncleanEpoch());
            }
            if (leads
                    && history.onLeader(
                            broker.id(),
                            now.leaderEpoch(),
                            replica.log(),
                            partition.get().replicas())) {
                checker.coverage.count(Event.LOSS_BEYOND_THE_GUARANTEE);
            }
            return;
        }
        checker.coverage.countIf(now.logEnd().offset() < before.logEnd().offset(), Event.LOG_TRUNCATED);
        checker.coverage.countIf(highWatermark < before.highWatermark().offset(), Event.COMMITTED_RECORDS_TRUNCATED);
        if (highWatermark > before.highWatermark().offset()) {
            StoredRecord.read(replica.log(), checkedEnd, highWatermark).forEach((offset, record) -> {
                history.commit(broker, now.leaderEpoch(), offset, record.payload());
                history.trackTransaction(record);
                record.trackIn(awaited);
            });
            checkedEnd = highWatermark;
            if (leads && partition.get().leaderEpoch() == now.leaderEpoch()) {
                history.checkReached(partition.get().isr(), highWatermark);
            }
        } else if (leads && highWatermark < before.highWatermark().offset()) {
            history.fail(Kind.HIGH_WATERMARK_DECREASED, "from " + before + " to " + now);
        }
        if (leads && !hadDiskFault()) {
            checkLastStableOffset(history, now);
        }
    }

    /** After a failed or lost write, the producer state is rebuilt from whatever snapshot there is. */
    private boolean hadDiskFault() {
        return checker.diskFaults(broker.id()) != diskFaultsBefore;
    }

    /** Covers the transactions of this epoch. As in Kafka, a snapshot does not record whether a marker is committed. */
    private void checkLastStableOffset(PartitionHistory history, PartitionSnapshot now) {
        awaited.forEach((end, offset) -> {
            if (end.type() == Payload.Type.MARKER
                    && offset >= Math.max(now.epochStartOffset(), now.logStartOffset())
                    && offset < now.lastStable().offset()) {
                history.fail(
                        Kind.UNSTABLE_RECORD_EXPOSED,
                        "offset " + offset + " is stable before " + end + " is committed: " + now);
            }
        });
    }

    /** Compares a recovered log with the memory of the previous process. Replication would hide what recovery loses. */
    private void checkRecovery(PartitionHistory history, ReplicaObserver previous) {
        if (checker.mayLackDisk(broker.id())) {
            return; // This may be an empty stand-in for the log.
        }
        PartitionLog before = previous.replica.log();
        PartitionLog after = replica.log();
        long end = after.logEnd().offset();
        // The crash may have interrupted a truncation.
        long durableEnd = Math.min(previous.flushedEnd, before.flushedEnd().offset());
        if (end < durableEnd && durableEnd > before.logStartOffset()) {
            history.fail(
                    Kind.FLUSHED_RECORD_LOST,
                    "broker " + broker.id() + " had flushed up to offset " + durableEnd + ", and recovered up to "
                            + end);
        }
        List<Long> known = previous.flushedProducers;
        boolean sameRecords =
                end == before.logEnd().offset() && end == previous.flushedEnd && end > after.logStartOffset();
        if (sameRecords && !previous.hadDiskFault() && !producersOf(after).containsAll(known)) {
            history.fail(
                    Kind.PRODUCER_FORGOTTEN,
                    "broker " + broker.id() + " knew the producers " + known + ", and recovered " + producersOf(after));
        }
    }

    /** Returns the producers whose retries the log recognizes. */
    private static List<Long> producersOf(PartitionLog log) {
        return log.producers().activeProducers().stream()
                .filter(producer -> producer.lastSequence() >= 0)
                .map(ActiveProducer::producerId)
                .sorted()
                .toList();
    }
}
