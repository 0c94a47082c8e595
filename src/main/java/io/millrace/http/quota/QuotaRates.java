package io.millrace.http.quota;

import io.millrace.common.Clock;
import io.millrace.security.quota.ClientQuotas.Share;
import io.millrace.security.quota.QuotaMeters;
import io.millrace.security.quota.QuotaMeters.Use;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Computes per-second quota usage from the difference between two meter samples. Rates are smoothed because throttled
 * clients send in bursts. Samples are taken on demand, so the first request gets no rates. Thread-safe because a sample
 * is one immutable value, and concurrent sampling is harmless.
 */
final class QuotaRates {
    private static final double NANOS_A_SECOND = 1e9;
    /** Requests within this interval get the same result. */
    private static final long SHORTEST_NANOS = 900_000_000L;
    /** A previous rate of this age has less than half the weight. */
    private static final double SMOOTHING_NANOS = 10e9;
    /** An average over a longer interval says nothing about the current rate. */
    private static final long LONGEST_NANOS = 30_000_000_000L;

    private final QuotaMeters meters;
    private final Clock clock;
    private volatile Look latest;

    private record Look(long atNanos, Map<Share, Double> totals, Map<Share, Double> rates) {}

    QuotaRates(QuotaMeters meters, Clock clock) {
        this.meters = meters;
        this.clock = clock;
        this.latest = new Look(clock.nowNanos() - LONGEST_NANOS, Map.of(), Map.of());
    }

    /** Returns the current rates. */
    Rates now() {
        Look before = latest;
        long nowNanos = clock.nowNanos();
        long tookNanos = nowNanos - before.atNanos();
        if (tookNanos < SHORTEST_NANOS) {
            return new Rates(before.rates());
        }
        Map<Share, Double> totals = new HashMap<>();
        Map<Share, Double> rates = new HashMap<>();
        for (Use use : meters.uses()) {
            Share share = use.limit().share();
            totals.put(share, use.total());
            if (tookNanos < LONGEST_NANOS) {
                // The meter of a long-idle client is recreated.
                double since = Math.max(0, use.total() - before.totals().getOrDefault(share, 0.0));
                double rate = since * NANOS_A_SECOND / tookNanos;
                double earlier = before.rates().getOrDefault(share, rate);
                rates.put(share, rate + (earlier - rate) * Math.exp(-tookNanos / SMOOTHING_NANOS));
            }
        }
        latest = new Look(nowNanos, totals, rates);
        return new Rates(rates);
    }

    /** Per-second usage by client. Immutable. */
    record Rates(Map<Share, Double> known) {
        Optional<Double> of(Share share) {
            return Optional.ofNullable(known.get(share));
        }
    }
}
