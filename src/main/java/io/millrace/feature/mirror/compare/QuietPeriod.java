package io.millrace.feature.mirror.compare;

import java.util.List;
import java.util.Optional;

/**
 * How long a partition must get no writes before its producers count as stopped. No Kafka API lists connected producers, so the period
 * follows the pauses between recent writes: a producer that writes every 10 seconds is not stopped after 9. Immutable.
 *
 * @param lastWriteMs when the last write happened
 * @param pauseMs the longest recent pause between two writes
 * @param pauseEndMs when that pause ended
 */
public record QuietPeriod(long lastWriteMs, long pauseMs, long pauseEndMs) {
    public static final long MIN_MS = 5_000;

    /** Shorter than the default wait of a cut-over, so that stopped producers never make it fail. */
    public static final long MAX_MS = 45_000;

    /** A longer pause separates two runs of a producer, and an older one no longer shows its rate. */
    private static final long RECENT_MS = 300_000;

    private static final long NEVER = Long.MIN_VALUE / 2;

    public static final QuietPeriod NO_WRITES = new QuietPeriod(NEVER, 0, NEVER);

    /** From record timestamps. Those in the future are set by the application and do not show when it wrote. */
    public static QuietPeriod of(List<RecordChecksum> records, long nowMs) {
        QuietPeriod period = NO_WRITES;
        for (long timestampMs :
                records.stream().mapToLong(RecordChecksum::timestampMs).sorted().toArray()) {
            if (timestampMs >= 0 && timestampMs <= nowMs) {
                period = period.afterWrite(timestampMs);
            }
        }
        return period;
    }

    public QuietPeriod afterWrite(long atMs) {
        long pause = atMs - lastWriteMs;
        boolean replaces = pause <= RECENT_MS && (pause >= pauseMs || atMs - pauseEndMs > RECENT_MS);
        return replaces ? new QuietPeriod(atMs, pause, atMs) : new QuietPeriod(atMs, pauseMs, pauseEndMs);
    }

    public long requiredMs() {
        return Math.min(MAX_MS, Math.max(MIN_MS, 2 * pauseMs));
    }

    /** Whether the period has passed; {@code fixedMs} is one that the user chose instead of {@link #requiredMs}. */
    public boolean isOver(long nowMs, Optional<Long> fixedMs) {
        return nowMs - lastWriteMs >= fixedMs.orElse(requiredMs());
    }
}
