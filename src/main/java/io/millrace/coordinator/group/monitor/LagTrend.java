package io.millrace.coordinator.group.monitor;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Determines whether a consumer with a backlog is catching up or falling behind. Owned by the monitor.
 *
 * <p>The lag is sampled only when the consumer has advanced, which removes the sawtooth of periodic commits. It is growing if its
 * minimum rises across three consecutive thirds of the samples, which a single burst cannot cause.
 */
final class LagTrend {
    private static final int MAX_SAMPLES = 16;

    /** A consumer that commits rarely keeps this many samples, even if they are older than the window. */
    private static final int MIN_SAMPLES = 6;

    /** A change in lag is noise if it is below this fraction of the records that were consumed in the same time. */
    private static final double NOISE = 0.03;

    private final long windowMs;
    private final List<Sample> samples = new ArrayList<>();
    private long consumed;
    private long highestLag;
    private Health health = Health.UNKNOWN;

    private record Sample(long timeMs, long lag, long consumed, long commitAgeMs) {
        long commitMs() {
            return timeMs - commitAgeMs;
        }

        /** Returns the lag without the records that were consumed between the commit and the check. */
        double remaining(double consumedPerMs) {
            return lag - consumedPerMs * commitAgeMs;
        }
    }

    LagTrend(long windowMs) {
        this.windowMs = windowMs;
    }

    /** Records one check, with the records consumed since the previous one. The result is unknown until there is a trend. */
    Health observe(long lag, long advance, long commitAgeMs, long nowMs) {
        consumed += advance;
        if (advance > 0 && (samples.isEmpty() || nowMs - last().timeMs() > windowMs / (MAX_SAMPLES - 1))) {
            samples.add(new Sample(nowMs, lag, consumed, commitAgeMs));
            while (samples.size() > MAX_SAMPLES
                    || (samples.size() > MIN_SAMPLES && nowMs - samples.get(1).timeMs() > windowMs)) {
                samples.remove(0);
            }
            highestLag = Math.max(highestLag, lag);
            health = evaluate();
        }
        return health;
    }

    private Health evaluate() {
        int count = samples.size();
        long spanMs = last().timeMs() - samples.get(0).timeMs();
        if (count < 3 || spanMs < windowMs) {
            return catchingUp(windowMs / 6).orElse(health);
        }
        long early = minLag(0, count / 3);
        long middle = minLag(count / 3, count - count / 3);
        long late = minLag(count - count / 3, count);
        long consumedInSpan = last().consumed() - samples.get(0).consumed();
        double noise = NOISE * consumedInSpan / 3;
        boolean wasFalling = health.progress() == HealthStatus.FALLING_BEHIND;
        if (wasFalling && late > Math.min(early, middle) + noise) {
            return health;
        }
        Optional<Health> shrinking = catchingUp(windowMs / 4);
        boolean large = Math.min(early, Math.min(middle, late)) > consumedInSpan;
        // The time between a commit and the next check varies, so a sample can be off by about one advance.
        long error = 2 * consumedInSpan / (count - 1);
        boolean gaining = highestLag - last().lag() > error && (!wasFalling || late < early - noise);
        if (shrinking.isPresent() && (gaining || !large)) {
            return shrinking.get();
        }
        boolean growing = middle > early + noise && late > middle + noise && late > error;
        if (growing || (large && (!gaining || late >= early))) {
            highestLag = wasFalling ? highestLag : last().lag();
            return Health.FALLING_BEHIND;
        }
        return last().lag() <= consumedInSpan ? Health.KEEPING_UP : health;
    }

    /** Estimates the time left, if the lag has been shrinking since a peak that is at least {@code minSpanMs} old. */
    private Optional<Health> catchingUp(long minSpanMs) {
        Sample first = samples.get(0);
        long commitSpanMs = last().commitMs() - first.commitMs();
        double rate = commitSpanMs > 0 ? (double) (last().consumed() - first.consumed()) / commitSpanMs : 0;
        Comparator<Sample> byRemaining = Comparator.comparingDouble(sample -> sample.remaining(rate));
        Sample peak = Collections.max(samples, byRemaining.thenComparingLong(Sample::timeMs));
        long spanMs = last().timeMs() - peak.timeMs();
        double gained = peak.remaining(rate) - last().remaining(rate);
        // One sample without a gain does not end a trend.
        int compared = samples.size() - (health.progress() == HealthStatus.CATCHING_UP ? 2 : 1);
        boolean shrinking = spanMs >= minSpanMs
                && gained > NOISE * (last().consumed() - peak.consumed())
                && samples.stream()
                        .limit(compared)
                        .skip(samples.indexOf(peak))
                        .allMatch(earlier -> byRemaining.compare(last(), earlier) < 0);
        return shrinking
                ? Optional.of(Health.catchingUp((long) ((double) last().lag() * spanMs / gained)))
                : Optional.empty();
    }

    private long minLag(int from, int toExclusive) {
        return samples.subList(from, toExclusive).stream()
                .mapToLong(Sample::lag)
                .min()
                .orElseThrow();
    }

    private Sample last() {
        return samples.get(samples.size() - 1);
    }
}
