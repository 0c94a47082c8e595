package io.millrace.feature.mirror.source;

import io.millrace.common.Outcome;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.feature.mirror.controller.MirrorDecisions;
import io.millrace.metadata.mirror.MirrorLink;
import io.millrace.partition.replica.FetchPoint;
import io.millrace.partition.role.LeaderFetchResult;
import io.millrace.partition.service.FetchedPartition;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.utils.Time;

/**
 * Applies a source's fetch responses to the local partitions, and decides whether each one continues, backs off or
 * refreshes its leader. Confined to the stream's thread, which also receives the partitions' replies.
 */
final class SourceResponseHandler {
    static final long ERROR_BACKOFF_MS = 5_000;

    private final MirrorLink link;
    private final SourceLeaders leaders;
    private final Time time;
    /** Runs a task on the stream's thread. */
    private final Consumer<Runnable> stream;

    private long round;

    SourceResponseHandler(MirrorLink link, SourceLeaders leaders, Time time, Consumer<Runnable> stream) {
        this.link = link;
        this.leaders = leaders;
        this.time = time;
        this.stream = stream;
    }

    /** Handles the response for one partition and returns its size. */
    int handle(
            NetworkClient network,
            SourceConnection lane,
            MirrorFetchState mirror,
            FetchPoint point,
            FetchResponseData.PartitionData data) {
        if (!point.equals(mirror.next())) {
            return 0; // The partition's fetch has restarted in the meantime.
        }
        Errors error = Errors.forCode(data.errorCode());
        switch (error) {
            case NONE -> {
                return FetchResponse.isDivergingEpoch(data)
                        ? diverge(mirror, point, data.divergingEpoch())
                        : append(mirror, point, data);
            }
            case OFFSET_OUT_OF_RANGE -> {
                mirror.next(null);
                mirror.logEndRequested(true);
                new SourceOffsetLookup(network, lane, mirror, point, link, time, this::outOfRange).send();
            }
            case NOT_LEADER_OR_FOLLOWER,
                    FENCED_LEADER_EPOCH,
                    UNKNOWN_LEADER_EPOCH,
                    LEADER_NOT_AVAILABLE,
                    REPLICA_NOT_AVAILABLE,
                    OFFSET_NOT_AVAILABLE -> {
                mirror.lostLeader();
                leaders.requestUpdate();
            }
            default -> {
                mirror.partition().markStalled(SourceErrors.message(error, link.address(), mirror.topic()));
                mirror.lostLeader();
                mirror.backOffUntil(time.milliseconds() + ERROR_BACKOFF_MS);
                leaders.requestUpdate();
            }
        }
        return 0;
    }

    /** Returns the raw records of a response. */
    static ByteBuffer records(FetchResponseData.PartitionData data) {
        return data.records() instanceof MemoryRecords records ? records.buffer() : ByteBuffer.allocate(0);
    }

    private static long tombstoneWatermark(FetchResponseData.PartitionData data) {
        for (RawTaggedField field : data.unknownTaggedFields()) {
            if (field.tag() == FetchedPartition.WATERMARK_TAG && field.size() == Long.BYTES) {
                return ByteBuffer.wrap(field.data()).getLong();
            }
        }
        return 0;
    }

    private int append(MirrorFetchState mirror, FetchPoint point, FetchResponseData.PartitionData data) {
        mirror.partition().updateSourceOffsets(data.logStartOffset(), data.highWatermark());
        ByteBuffer sent = records(data);
        WholeBatches whole = WholeBatches.in(sent, point.fetchOffset(), point.lastFetchedEpoch());
        int sizeBytes = whole.records().remaining();
        if (sizeBytes == 0 && sent.hasRemaining()) {
            mirror.partition()
                    .markStalled("The source at " + link.address() + " returned " + sent.remaining() + " bytes for "
                            + mirror.partition().topicPartition() + " at offset " + point.fetchOffset()
                            + " that contain no complete record batch.");
            mirror.backOffUntil(time.milliseconds() + ERROR_BACKOFF_MS);
            return 0;
        }
        boolean cutAtStart = data.logStartOffset() > mirror.partition().logStart();
        if (sizeBytes == 0 && !cutAtStart) {
            return 0;
        }
        if (sizeBytes > 0) {
            mirror.ranges().updateEstimate(whole.nextOffset() - point.fetchOffset(), sizeBytes);
        }
        return append(mirror, point, whole, data) ? sizeBytes : 0;
    }

    /**
     * Passes the next batches to the partition's owner to append. Returns false if the partition must first advance to
     * a later leader epoch.
     */
    boolean append(
            MirrorFetchState mirror, FetchPoint point, WholeBatches whole, FetchResponseData.PartitionData data) {
        if (whole.lastEpoch() > point.leaderEpoch()) {
            mirror.setLeader(mirror.broker(), whole.lastEpoch()); // A leader election that has not been reported yet.
            return false;
        }
        int sizeBytes = whole.records().remaining();
        if (sizeBytes > 0) {
            mirror.next(new FetchPoint(point.leaderEpoch(), whole.nextOffset(), whole.lastEpoch()));
            mirror.lastServedRound(++round);
        } else {
            mirror.next(null);
        }
        apply(
                mirror,
                new LeaderFetchResult.Records(
                        point, data.highWatermark(), data.logStartOffset(), whole.records(), tombstoneWatermark(data)),
                sizeBytes);
        return true;
    }

    /**
     * Handles diverging logs. The local records were committed at the source, so they are truncated only if the source
     * has become an independent cluster since they were written and this cluster is to follow it. A source that has
     * lost records is reported instead.
     */
    private int diverge(MirrorFetchState mirror, FetchPoint point, FetchResponseData.EpochEndOffset parting) {
        if (mirror.sourceEpoch() - point.lastFetchedEpoch() < MirrorDecisions.PROMOTION_EPOCH_GAP / 2) {
            mirror.partition().markStalled(lost(mirror, parting.endOffset(), point));
            mirror.backOffUntil(time.milliseconds() + ERROR_BACKOFF_MS);
            return 0;
        }
        mirror.next(null);
        apply(mirror, new LeaderFetchResult.Diverging(point, parting.epoch(), parting.endOffset()), 1);
        return 0;
    }

    /** Handles an out-of-range offset: the source has either deleted the next records or lost some. */
    private void outOfRange(MirrorFetchState mirror, FetchPoint point, long start, long end) {
        mirror.logEndRequested(false);
        if (start > point.fetchOffset()) {
            apply(mirror, new LeaderFetchResult.OutOfRange(point, start, end), 1);
            return;
        }
        mirror.partition()
                .markStalled(
                        end < point.fetchOffset()
                                ? lost(mirror, end, point)
                                : ("%s has leader epoch %s here, which is unknown to the source at %s, so the logs have"
                                                + " diverged. The local log is not truncated. Promote the topic to continue with its current"
                                                + " records.")
                                        .formatted(
                                                mirror.partition().topicPartition(),
                                                point.lastFetchedEpoch(),
                                                link.address()));
        mirror.backOffUntil(time.milliseconds() + ERROR_BACKOFF_MS);
    }

    private String lost(MirrorFetchState mirror, long end, FetchPoint point) {
        return ("%s ends at offset %s at the source at %s and at %s here, so the source has lost records. The"
                        + " local log is not truncated. Promote the topic to continue with its current records.")
                .formatted(mirror.partition().topicPartition(), end, link.address(), point.fetchOffset());
    }

    private void apply(MirrorFetchState mirror, LeaderFetchResult answer, int sizeBytes) {
        mirror.addUnappliedBytes(sizeBytes);
        mirror.partition()
                .apply(
                        answer,
                        outcome -> stream.accept(() -> {
                            mirror.addUnappliedBytes(-sizeBytes);
                            if (outcome instanceof Outcome.Refused<Boolean> refused) {
                                mirror.partition()
                                        .markStalled(
                                                ("Failed to append the records that the source at %s returned for %s at offset %s. They will"
                                                                + " be fetched again: %s")
                                                        .formatted(
                                                                link.address(),
                                                                mirror.partition()
                                                                        .topicPartition(),
                                                                answer.point().fetchOffset(),
                                                                EmbeddedMessage.asSentence(refused.error()
                                                                        .message())));
                                mirror.backOffUntil(time.milliseconds() + ERROR_BACKOFF_MS);
                            } else if (!outcome.orElseThrow()) {
                                mirror.backOffUntil(0);
                            }
                        }));
    }
}
