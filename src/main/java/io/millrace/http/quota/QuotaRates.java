package io.millrace.http.quota;

import io.millrace.common.Clock;
import io.millrace.security.quota.ClientQuotas.QuotaKey;
import io.millrace.security.quota.QuotaMeters;
import io.millrace.security.quota.QuotaMeters.Usage;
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
    private static final long MIN_INTERVAL_NANOS = 900_000_000L;
    /** A previous rate of this age has less than half the weight. */
    private static final double SMOOTHING_NANOS = 10e9;
    /** An average over a longer interval says nothing about the current rate. */
    private static final long MAX_INTERVAL_NANOS = 30_000_000_000L;

    private final QuotaMeters meters;
    private final Clock clock;
    private volatile Sample latest;

    private record Sample(long atNanos, Map<QuotaKey, Double> totals, Map<QuotaKey, Double> rates) {}

    QuotaRates(QuotaMeters meters, Clock clock) {
        this.meters = meters;
        this.clock = clock;
        this.latest = new Sample(clock.nowNanos() - MAX_INTERVAL_NANOS, Map.of(), Map.of());
    }

    /** Returns the current rates. */
    Rates current() {
        Sample before = latest;
        long nowNanos = clock.nowNanos();
        long tookNanos = nowNanos - before.atNanos();
        if (tookNanos < MIN_INTERVAL_NANOS) {
            return new Rates(before.rates());
        }
        Map<QuotaKey, Double> totals = new HashMap<>();
        Map<QuotaKey, Double> rates = new HashMap<>();
        for (Usage use : meters.usages()) {
            QuotaKey share = use.limit().key();
            totals.put(share, use.total());
            if (tookNanos < MAX_INTERVAL_NANOS) {
                // The meter of a long-idle client is recreated.
                double since = Math.max(0, use.total() - before.totals().getOrDefault(share, 0.0));
                double rate = since * NANOS_A_SECOND / tookNanos;
                double earlier = before.rates().getOrDefault(share, rate);
                rates.put(share, rate + (earlier - rate) * Math.exp(-tookNanos / SMOOTHING_NANOS));
            }
        }
        latest = new Sample(nowNanos, totals, rates);
        return new Rates(rates);
    }

    /** Per-second usage by client. Immutable. */
    record Rates(Map<QuotaKey, Double> known) {
        Optional<Double> of(QuotaKey share) {
            return Optional.ofNullable(known.get(share));
        }
    }
}
