package io.millrace.fault;

import static org.apache.kafka.common.internals.Topic.GROUP_METADATA_TOPIC_NAME;
import static org.apache.kafka.common.internals.Topic.TRANSACTION_STATE_TOPIC_NAME;

import io.millrace.coordinator.runtime.ShardHash;
import io.millrace.coordinator.transaction.ProducerIdentity;
import io.millrace.coordinator.transaction.Transaction;
import io.millrace.coordinator.transaction.TransactionEvent;
import io.millrace.coordinator.transaction.TransactionEventCodec;
import io.millrace.coordinator.transaction.TransactionState;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordReader;
import io.millrace.log.wal.WalFollower;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the end of a transaction on the brokers' disks: its decision in {@code __transaction_state} and its markers in the partitions.
 * Reads the write-ahead logs too, because the segments lag by about a second. Open it before the transaction begins. Not thread-safe.
 */
final class EndingOnDisk implements AutoCloseable {
    private static final long LOOK_INTERVAL_NANOS = TimeUnit.MICROSECONDS.toNanos(50);
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(90);
    private static final TransactionEventCodec CODEC = new TransactionEventCodec();

    private final String transactionalId;
    private final Map<Path, Replica> replicas = new HashMap<>();
    private final List<Disk> disks = new ArrayList<>();
    private final Set<TopicPartition> partitions = new HashSet<>();
    private final Map<Path, WalFollower> wals = new HashMap<>();
    private final Map<ProducerIdentity, Set<TopicPartition>> marked = new HashMap<>();

    /** What passes between the request to end a transaction and its last marker. */
    enum Moment {
        /** The decision is on one disk; it may still be lost. */
        DECIDING,
        /** The decision is on all disks. */
        DECIDED,
        /** Some partition has its marker. */
        MARKING
    }

    /** The record of the transactional id that is the last one on one disk. */
    private static final class Disk {
        @Nullable
        Transaction last;

        long offset = -1;
    }

    private record Replica(SegmentTail tail, SegmentTail.Reader reader) {}

    private EndingOnDisk(String transactionalId) {
        this.transactionalId = transactionalId;
    }

    /** Looks at the transactions of a load from now on. */
    static EndingOnDisk of(WatchedTransactions load) throws IOException {
        EndingOnDisk ending = new EndingOnDisk(load.transactionalId());
        try {
            ending.open(load);
            return ending;
        } catch (IOException | AssertionError failed) {
            ending.close();
            throw failed;
        }
    }

    private void open(WatchedTransactions load) throws IOException {
        int shard = ShardHash.partitionOf(transactionalId, FaultCluster.TRANSACTION_SHARDS);
        TopicPartition states = new TopicPartition(TRANSACTION_STATE_TOPIC_NAME, shard);
        for (int node : load.cluster().replicasOf(states)) {
            Disk disk = new Disk();
            disks.add(disk);
            follow(load.cluster().replica(node, states.toString()), batch -> readStates(disk, batch));
        }
        partitions.addAll(WatchedTransactions.partitions(WatchedTransactions.OUTPUT));
        partitions.add(new TopicPartition(
                GROUP_METADATA_TOPIC_NAME, ShardHash.partitionOf(load.groupId(), FaultCluster.GROUP_SHARDS)));
        for (TopicPartition partition : partitions) {
            for (int node : load.cluster().replicasOf(partition)) {
                follow(load.cluster().replica(node, partition.toString()), batch -> readMarker(partition, batch));
            }
        }
        look();
    }

    private void follow(Path directory, SegmentTail.Reader reader) throws IOException {
        replicas.put(directory, new Replica(SegmentTail.open(directory), reader));
        wals.computeIfAbsent(Objects.requireNonNull(directory.getParent()), WalFollower::new);
    }

    /**
     * Returns at a moment in the end of the transaction that is on its way, or when it is over and the moment was missed. To be
     * called once the program has asked for the end.
     */
    void await(Moment moment) throws IOException {
        long deadlineNanos = System.nanoTime() + PATIENCE_NANOS;
        look();
        while (!isOver() && !isAt(moment)) {
            if (System.nanoTime() > deadlineNanos) {
                throw new AssertionError("no transaction of " + transactionalId + " comes to " + moment + ": " + this);
            }
            LockSupport.parkNanos(LOOK_INTERVAL_NANOS);
            look();
        }
    }

    private boolean isAt(Moment moment) {
        return isPrepared(furthest())
                && switch (moment) {
                    case DECIDING -> true;
                    case DECIDED -> disksWithDecision() == disks.size();
                    case MARKING -> markers() > 0;
                };
    }

    /** Whether the outcome was decided and not complete when it was looked at last. */
    boolean isBetweenDecisionAndCompletion() {
        return isPrepared(furthest());
    }

    private boolean isOver() {
        Transaction furthest = furthest();
        return furthest != null
                && (furthest.state() == TransactionState.COMPLETE_COMMIT
                        || furthest.state() == TransactionState.COMPLETE_ABORT);
    }

    private static boolean isPrepared(@Nullable Transaction transaction) {
        return transaction != null
                && (transaction.state() == TransactionState.PREPARE_COMMIT
                        || transaction.state() == TransactionState.PREPARE_ABORT);
    }

    private @Nullable Transaction furthest() {
        Disk furthest = disks.get(0);
        for (Disk disk : disks) {
            furthest = disk.offset > furthest.offset ? disk : furthest;
        }
        return furthest.last;
    }

    private long disksWithDecision() {
        Transaction furthest = Objects.requireNonNull(furthest());
        return disks.stream().filter(disk -> furthest.equals(disk.last)).count();
    }

    private int markers() {
        Transaction furthest = Objects.requireNonNull(furthest());
        return marked.getOrDefault(furthest.producer(), Set.of()).size();
    }

    /** Reads what has come to the disks. */
    void look() throws IOException {
        for (Map.Entry<Path, WalFollower> wal : wals.entrySet()) {
            wal.getValue().poll((partition, batch) -> {
                Replica replica = replicas.get(wal.getKey().resolve(partition.toString()));
                if (replica != null) {
                    replica.reader().take(batch);
                }
            });
        }
        for (Replica replica : replicas.values()) {
            replica.tail().poll(replica.reader());
        }
    }

    private void readStates(Disk disk, RecordBatch batch) throws IOException {
        try (RecordReader records = RecordReader.open(batch)) {
            while (records.next()) {
                ByteBuffer key = Objects.requireNonNull(records.key());
                CODEC.decode(key, records.value())
                        .filter(event ->
                                event.transactionalId().equals(transactionalId) && records.offset() > disk.offset)
                        .ifPresent(event -> {
                            disk.last = event instanceof TransactionEvent.Stored stored ? stored.transaction() : null;
                            disk.offset = records.offset();
                        });
            }
        } catch (CorruptRecordException damaged) {
            throw new IOException("a batch that is whole has records that are not", damaged);
        }
    }

    private void readMarker(TopicPartition partition, RecordBatch batch) {
        if (batch.isControl()) {
            marked.computeIfAbsent(
                            new ProducerIdentity(batch.producerId(), batch.producerEpoch()), none -> new HashSet<>())
                    .add(partition);
        }
    }

    /** Waits until all nodes have everything that this looks at, so that one that is behind is not taken for one that lost it. */
    static void awaitAllInSync(FaultCluster cluster) {
        cluster.awaitFullIsr(TRANSACTION_STATE_TOPIC_NAME);
        cluster.awaitFullIsr(WatchedTransactions.OUTPUT);
        cluster.awaitFullIsr(GROUP_METADATA_TOPIC_NAME);
    }

    @Override
    public String toString() {
        Transaction furthest = furthest();
        if (furthest == null) {
            return "nothing";
        }
        return "%s on %s of %s disks, markers on %s of %s partitions"
                .formatted(furthest.state(), disksWithDecision(), disks.size(), markers(), partitions.size());
    }

    @Override
    public void close() throws IOException {
        for (Replica replica : replicas.values()) {
            replica.tail().close();
        }
    }
}
