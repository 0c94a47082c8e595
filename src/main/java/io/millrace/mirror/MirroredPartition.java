package io.millrace.mirror;

import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.common.Refusal;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.mirror.compare.QuietPeriod;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.role.LeaderAnswer;
import io.millrace.replica.FetchPoint;
import io.vertx.core.Context;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A partition that this node leads and copies from another cluster, as whoever fetches for it sees it, and how far it is for people.
 * Thread-safe because it has only what is published in volatile fields, by one who fetches for it.
 */
public final class MirroredPartition {
    /** Nobody has heard yet where the source's log ends. */
    public static final long UNKNOWN = -1;

    /** Of the source's log; whoever stands in its first part is about to lose records. */
    private static final int OVERTAKEN_PART = 10;

    /** A healthy source responds twice a second, even without records. */
    private static final long STALE_MS = 3_000;

    private final HostedPartition hosted;
    private final Context context;
    private final Clock clock;

    private volatile long sourceEnd = UNKNOWN;
    private final TimeLag lag;

    /** When the source last reported its end offset, or when mirroring began. */
    private volatile long respondedMs;

    /** The writes that were observed at the source, on the monotonic clock. */
    private volatile QuietPeriod writes = QuietPeriod.NO_WRITES;

    private volatile Optional<String> trouble = Optional.empty();
    private volatile long sourceStart;
    /** As it was first heard of. */
    private volatile long firstStart = UNKNOWN;

    private volatile long firstEnd;
    private volatile boolean wasComplete;

    MirroredPartition(HostedPartition hosted, Context context, Clock clock) {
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

    /** Asks where the log ends; answered on another thread, with nothing when this node does not mirror the partition now. */
    public void locate(Consumer<Optional<FetchPoint>> answer) {
        hosted.mirrorPoint(context).onComplete(answer::accept, broken -> answer.accept(Optional.empty()));
    }

    /** Hands on what the source said; answered on another thread, with false when it is not about the log as it is now. */
    public void apply(LeaderAnswer said, Consumer<Outcome<Boolean>> answer) {
        hosted.mirror(context, said)
                .onComplete(
                        answer::accept,
                        broken -> answer.accept(Outcome.refused(
                                Refusal.Reason.STORAGE_ERROR, topicPartition() + " is offline on this broker")));
    }

    // ---- for people

    /** The source's log has these bounds now, for consumers; what was wrong is not any more. */
    public void sourceHas(long start, long end) {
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
        trouble = Optional.empty();
        if (end() >= firstEnd) {
            wasComplete = true;
        }
    }

    QuietPeriod observedWrites() {
        return writes;
    }

    /** Whether {@link #missing} rests on a recent response of the source. */
    public boolean isCurrent() {
        return trouble.isEmpty() && sourceEnd != UNKNOWN && clock.monotonicMs() - respondedMs <= STALE_MS;
    }

    /** Whether this node has had everything once; before, it makes the first copy. */
    public boolean wasComplete() {
        return wasComplete;
    }

    /**
     * Whether the source, which deletes records, may soon do so with some that are missing here; not said of a first copy, which begins with
     * the oldest.
     */
    public boolean isBeingOvertaken() {
        long next = hosted.log().logEnd().offset();
        return wasComplete
                && sourceStart > firstStart
                && missing() > 0
                && next - sourceStart < (sourceEnd - sourceStart) / OVERTAKEN_PART;
    }

    /** Nothing comes at the moment, and this is why. */
    public void stalls(String why) {
        trouble = Optional.of(why);
    }

    public Optional<String> trouble() {
        return trouble;
    }

    public long sourceEnd() {
        return sourceEnd;
    }

    /** Records that the source has, as far as known, and that are not committed here. */
    public long missing() {
        return Math.max(0, sourceEnd - hosted.snapshot().highWatermark().offset());
    }

    /** How far back the writes go that this node may lack. */
    public long behindMs() {
        return missing() == 0 && isCurrent() ? 0 : clock.monotonicMs() - lag.completeAsOfMs();
    }

    /** Bytes of the log here. */
    public long bytes() {
        return hosted.log().sizeBytes();
    }

    /** End of what consumers may read here. */
    public long end() {
        return hosted.snapshot().highWatermark().offset();
    }
}
