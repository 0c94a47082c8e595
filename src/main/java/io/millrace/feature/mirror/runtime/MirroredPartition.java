package io.millrace.feature.mirror.runtime;

import io.millrace.common.Clock;
import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.feature.MirrorAdmission;
import io.millrace.feature.mirror.compare.QuietPeriod;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.replica.FetchPoint;
import io.millrace.partition.role.LeaderFetchResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A partition that this broker leads and mirrors from another cluster: the fetcher's handle to it, and its lag for
 * monitoring. Thread-safe because its state is in volatile fields that only the fetcher writes.
 */
public final class MirroredPartition {
    /** The source's end offset is not known yet. */
    public static final long UNKNOWN = -1;

    /** A mirror within the first 1/N of the source's log is about to lose records to retention. */
    private static final int OVERTAKEN_PART = 10;

    /** A healthy source responds twice a second, even without records. */
    private static final long STALE_MS = 3_000;

    private final HostedPartition hosted;
    private final Context context;
    private final MirrorAdmission admission;
    private final Clock clock;

    private volatile long sourceEnd = UNKNOWN;
    private final TimeLag lag;

    /** When the source last reported its end offset, or when mirroring began. */
    private volatile long respondedMs;

    /** The writes that were observed at the source, on the monotonic clock. */
    private volatile QuietPeriod writes = QuietPeriod.NO_WRITES;

    private volatile Optional<String> error = Optional.empty();
    private volatile long sourceStart;
    /** The source's log start offset when it was first reported. */
    private volatile long firstStart = UNKNOWN;

    private volatile long firstEnd;
    private volatile boolean wasComplete;

    MirroredPartition(HostedPartition hosted, Context context, MirrorAdmission admission, Clock clock) {
        this.admission = admission;
        this.hosted = hosted;
        this.context = context;
        this.clock = clock;
        this.respondedMs = clock.monotonicMs();
        this.lag = new TimeLag(respondedMs);
    }

    public TopicId topicId() {
        return hosted.topicId();
    }

    public TopicPartition topicPartition() {
        return hosted.topicPartition();
    }

    public long logStart() {
        return hosted.log().logStartOffset();
    }

    boolean isOf(HostedPartition other) {
        return hosted == other;
    }

    /**
     * Looks up the local log end. The callback runs on another thread and gets empty if this broker is not mirroring
     * the partition.
     */
    public void findLogEnd(Consumer<Optional<FetchPoint>> answer) {
        hosted.sourceFetchPoint(context).onComplete(answer::accept, broken -> answer.accept(Optional.empty()));
    }

    /**
     * Applies a fetch response from the source. The callback runs on another thread and gets false if the response is
     * stale, which includes one that overtakes a response that waits for its admission.
     */
    public void apply(LeaderFetchResult result, Consumer<Outcome<Boolean>> answer) {
        Future<Outcome<TopicId>> admitted = result instanceof LeaderFetchResult.Records fetched
                ? admission.admit(topicId(), fetched.records())
                : Future.succeededFuture(Outcome.done(topicId()));
        admitted.compose(outcome -> outcome instanceof Outcome.Done<TopicId>
                        ? hosted.appendFromSource(context, DivergentTailBackup.INSTANCE, result)
                        : Future.succeededFuture(outcome.<Boolean>propagate()))
                .onComplete(
                        answer::accept,
                        broken -> answer.accept(Outcome.refused(
                                OperationError.Reason.STORAGE_ERROR, topicPartition() + " is offline on this broker")));
    }

    // ---- monitoring

    /** Records the source's current start and end offsets, as visible to consumers, and clears any error. */
    public void updateSourceOffsets(long start, long end) {
        long nowMs = clock.monotonicMs();
        if (sourceEnd != UNKNOWN && end > sourceEnd) {
            writes = writes.afterWrite(nowMs);
        }
        lag.observe(end, end(), nowMs);
        respondedMs = nowMs;
        sourceStart = start;
        sourceEnd = end;
        if (firstStart == UNKNOWN) {
            firstStart = start;
            firstEnd = end;
        }
        error = Optional.empty();
        if (end() >= firstEnd) {
            wasComplete = true;
        }
    }

    QuietPeriod observedWrites() {
        return writes;
    }

    /** Returns whether {@link #recordLag} is based on a recent response from the source. */
    public boolean isCurrent() {
        return error.isEmpty() && sourceEnd != UNKNOWN && clock.monotonicMs() - respondedMs <= STALE_MS;
    }

    /** Returns whether this broker has caught up at least once, completing the initial sync. */
    public boolean wasComplete() {
        return wasComplete;
    }

    /**
     * Returns whether retention at the source may soon delete unmirrored records. False during the initial sync, which
     * starts at the oldest record.
     */
    public boolean isAtRetentionRisk() {
        long next = hosted.log().logEnd().offset();
        return wasComplete
                && sourceStart > firstStart
                && recordLag() > 0
                && next - sourceStart < (sourceEnd - sourceStart) / OVERTAKEN_PART;
    }

    /** Records why mirroring is stalled. */
    public void markStalled(String why) {
        error = Optional.of(why);
    }

    public Optional<String> error() {
        return error;
    }

    public long sourceEnd() {
        return sourceEnd;
    }

    /** Returns the number of known source records that are not committed here. */
    public long recordLag() {
        return Math.max(0, sourceEnd - hosted.snapshot().highWatermark().offset());
    }

    /** Returns the age of the oldest write that this broker may be missing. */
    public long timeLagMs() {
        return recordLag() == 0 && isCurrent() ? 0 : clock.monotonicMs() - lag.completeAsOfMs();
    }

    /** Returns the size of the local log in bytes. */
    public long bytes() {
        return hosted.log().sizeBytes();
    }

    /** Returns the local end offset visible to consumers. */
    public long end() {
        return hosted.snapshot().highWatermark().offset();
    }
}
