package io.millrace.common;

import java.time.Instant;
import java.util.Optional;
import java.util.stream.LongStream;

/** Recognizes a time in seconds that was given in place of another number. Stateless. */
public final class EpochSeconds {
    /** From 2010 to 2037, which excludes numbers that scripts use for the end of a log, such as 2147483647. */
    private static final long MIN = 1_262_304_000L;

    private static final long MAX_EXCLUSIVE = 2_145_916_800L;

    private EpochSeconds() {}

    public static boolean isPlausible(long number) {
        return number >= MIN && number < MAX_EXCLUSIVE;
    }

    /** Returns the time that a number could be, in seconds, milliseconds, microseconds or nanoseconds since the epoch. */
    public static Optional<Instant> asTime(long number) {
        return LongStream.of(1, 1_000, 1_000_000, 1_000_000_000)
                .filter(perSecond -> isPlausible(number / perSecond))
                .mapToObj(perSecond ->
                        Instant.ofEpochMilli(perSecond == 1 ? number * 1_000 : number / (perSecond / 1_000)))
                .findFirst();
    }
}
