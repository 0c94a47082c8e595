package io.millrace.partition.service;

import io.millrace.common.EpochEnd;
import io.millrace.common.Outcome;
import io.millrace.common.TimestampOffset;
import io.vertx.core.Future;

/** Offset lookups and record deletion for one partition. */
public interface OffsetService {
    /** The lookups that a ListOffsets request supports. */
    sealed interface OffsetQuery {
        /** The offset at which a new reader starts, local or remote. Retention keeps it for the readers' grace period. */
        record Earliest() implements OffsetQuery {}

        /** The first readable offset. It is before {@link Earliest} while expired records wait for other readers. Not sent to other brokers. */
        record LogStart() implements OffsetQuery {}

        /** The first offset in the leader's local log. */
        record EarliestLocal() implements OffsetQuery {}

        /** The last offset in remote storage (KIP-1005). */
        record LatestTiered() implements OffsetQuery {}

        /** The first offset that is pending upload to remote storage (KIP-1023). */
        record EarliestPendingUpload() implements OffsetQuery {}

        /** The first readable offset at or after the given one, skipping data that remote storage has lost. */
        record EarliestReadable(long fromOffset) implements OffsetQuery {}

        /** The high watermark, or the last stable offset for read_committed. */
        record Latest(FetchIsolation isolation) implements OffsetQuery {}

        /** The record with the largest timestamp (KIP-734), unless it is not below the isolation's bound. */
        record MaxTimestamp(FetchIsolation isolation) implements OffsetQuery {}

        /** The first record at or after a time, below the isolation's bound. */
        record AtTimestamp(long timestampMs, FetchIsolation isolation) implements OffsetQuery {}
    }

    /** Looks up an offset. Offset -1 and timestamp -1 mean "not found", as on the wire. */
    Future<Outcome<TimestampOffset>> find(PartitionRef partition, OffsetQuery query);

    /** Where {@code leaderEpoch} ends in this log (OffsetForLeaderEpoch); epoch -1 and offset -1 when unknown. */
    Future<Outcome<EpochEnd>> endOffsetForEpoch(PartitionRef partition, int leaderEpoch);

    /**
     * Advances the log start offset, so that the records stay deleted after the loss of the leader or a crash of all
     * brokers.
     *
     * @param beforeOffset the first offset to keep; -1 means the high watermark
     * @param timeoutMs how long to wait for the in-sync replicas
     * @return the lowest log start offset among them
     */
    Future<Outcome<Long>> deleteRecords(PartitionRef partition, long beforeOffset, int timeoutMs);
}
