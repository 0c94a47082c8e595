package io.millrace.partition.append;

import io.millrace.common.ActiveProducer;
import io.millrace.common.EpochEnd;
import io.millrace.log.AppendOutcome;
import io.millrace.log.PartitionLog;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.log.producer.RestorePoint;
import io.millrace.log.record.RecordBatch;
import io.millrace.metadata.RestoredPartition;
import io.millrace.metadata.SkippedMarkers;
import io.millrace.partition.flush.FlushState;
import io.millrace.partition.role.PartitionLeadership;
import io.millrace.partition.role.ReplicaState;
import io.millrace.partition.transaction.TransactionMarker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The part of a replica in the deletion and the restore of its topic. It closes the partition to producers before the deletion. After
 * the restore, it ends the transactions that the deletion could not, and stops the producers whose batches are in doubt. Both are
 * markers in the log, so they hold for every later leader. Owned by the partition's context.
 */
public final class RestoreRules {
    private static final Logger LOG = LoggerFactory.getLogger(RestoreRules.class);

    private final PartitionLog log;
    private final ReplicaState state;
    private final FlushState flush;

    private @Nullable Object closedBy;
    private int deletedEpoch = -1;

    /** The restore whose open transactions this leader has yet to end. */
    private @Nullable RestoredPartition unsettled;

    public RestoreRules(PartitionLog log, ReplicaState state, FlushState flush) {
        this.log = log;
        this.state = state;
        this.flush = flush;
        onLeaderEpoch();
    }

    public void close(Object token) {
        closedBy = token;
    }

    public void reopen(Object token) {
        if (token.equals(closedBy)) {
            closedBy = null;
        }
    }

    public boolean isClosed() {
        return closedBy != null;
    }

    public void onLeaderEpoch() {
        PartitionLeadership leadership = state.leadership();
        unsettled = null;
        leadership.restored().ifPresent(restored -> {
            if (restored.deletedEpoch() != deletedEpoch) {
                deletedEpoch = restored.deletedEpoch();
                closedBy = null; // One image can have both the deletion and the restore.
            }
            // A later leader may lack the uncommitted end of the restored log.
            long endOffset = Math.min(
                    restored.endOffset(),
                    log.endOffsetForEpoch(deletedEpoch)
                            .map(EpochEnd::endOffsetExclusive)
                            .orElse(log.logEnd().offset()));
            log.producers().restorePoint(new RestorePoint(endOffset, Math.min(endOffset, restored.renameOffset())));
            // A mirror gets its markers from its source.
            if (leadership.isLeader() && !leadership.followsSource() && !restored.transactionsContinue()) {
                unsettled = restored;
            }
        });
    }

    /** Must succeed before an append, because a producer's next transaction would adopt the records of its open one. */
    public void endOldTransactions() throws IOException {
        RestoredPartition restored = unsettled;
        if (restored == null || !state.isServing()) {
            return;
        }
        for (ActiveProducer producer : log.producers().openTransactions()) {
            long firstOffset = Math.max(producer.transactionFirstOffset(), log.logStartOffset());
            int firstEpoch = log.epochOf(firstOffset).orElse(-1);
            if (firstEpoch <= deletedEpoch && producer.transactionFirstOffset() < restored.endOffset()) {
                boolean commit = restored.outcomes()
                        .find(
                                new SkippedMarkers.Writer(log.topicPartition().partition(), producer.producerId()),
                                firstEpoch)
                        .filter(marker -> marker.commit() && marker.producerEpoch() == producer.producerEpoch())
                        .isPresent();
                appendMarker(producer, producer.producerEpoch(), commit);
                LOG.warn(
                        "{}: {} the transaction of producer {} from offset {}, which was open when the topic was deleted",
                        log.topicPartition(),
                        commit ? "committed" : "aborted",
                        producer.producerId(),
                        firstOffset);
            }
        }
        unsettled = null;
    }

    /**
     * Keeps a producer from sending a batch that is in doubt again in a new epoch. A transactional one needs no marker: it cannot commit
     * after the error, and its successor has the same producer ID.
     */
    public void stop(RecordBatch batch) throws IOException {
        Optional<ActiveProducer> running = log.producers()
                .findProducer(batch.producerId())
                .filter(producer -> producer.producerEpoch() != RestorePoint.STOPPED_EPOCH
                        && producer.transactionFirstOffset() < 0);
        if (running.isPresent() && !batch.isTransactional()) {
            appendMarker(running.get(), RestorePoint.STOPPED_EPOCH, false);
            LOG.warn(
                    "{}: stopped producer {}, which repeated sequence numbers from before the topic was deleted",
                    log.topicPartition(),
                    batch.producerId());
        }
    }

    private void appendMarker(ActiveProducer producer, short epoch, boolean commit) throws IOException {
        ByteBuffer marker = new TransactionMarker(
                        producer.producerId(),
                        epoch,
                        Math.max(0, producer.coordinatorEpoch()),
                        commit,
                        (short) 0,
                        List.of(log.topicPartition()))
                .toBatch(log.components().state().environment().clock().nowMs());
        int sizeBytes = marker.remaining();
        if (log.append(marker, state.leaderEpoch(), AppendOrigin.COORDINATOR)
                instanceof AppendOutcome.Rejected rejected) {
            throw new IOException(
                    "Failed to append a marker: " + rejected.error().message());
        }
        flush.onAppended(sizeBytes);
    }
}
