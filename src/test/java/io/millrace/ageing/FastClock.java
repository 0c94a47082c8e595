package io.millrace.ageing;

import io.millrace.fault.clock.ClockShift;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/**
 * The wall clock of the brokers. {@link CheckedRecords} advances it after each round, so it almost stops while the brokers or the machine
 * stall, and retention cannot overtake a check. Any thread may read it.
 */
final class FastClock {
    private static final Duration SHORTEST_DAY = Duration.ofSeconds(4);
    private static final Duration LONGEST_DAY = Duration.ofSeconds(15);
    private static final Duration LONGEST_STEP = Duration.ofSeconds(2);

    /** More than a year, since stalls take their share. */
    private static final int DAYS_PER_RUN = 480;

    private final ClockShift shift;
    private final long speed;
    private volatile Duration ahead = Duration.ZERO;

    FastClock(Path directory, Duration run) throws IOException {
        this.shift = new ClockShift(Files.createDirectories(directory));
        long dayMs = Math.max(SHORTEST_DAY.toMillis(), Math.min(LONGEST_DAY.toMillis(), run.toMillis() / DAYS_PER_RUN));
        this.speed = Duration.ofDays(1).toMillis() / dayMs;
    }

    ClockShift shift() {
        return shift;
    }

    void advance(Duration realTime) {
        ahead = ahead.plusMillis(spanMs(realTime.compareTo(LONGEST_STEP) < 0 ? realTime : LONGEST_STEP));
        shift.by(ahead);
    }

    /** Returns how far this clock moves in the given real time. */
    long spanMs(Duration realTime) {
        return realTime.toMillis() * speed;
    }

    Duration ahead() {
        return ahead;
    }

    long nowMs() {
        return System.currentTimeMillis() + ahead.toMillis();
    }

    Instant now() {
        return Instant.ofEpochMilli(nowMs());
    }
}
