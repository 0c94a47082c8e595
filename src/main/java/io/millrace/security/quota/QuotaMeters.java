package io.millrace.security.quota;

import io.millrace.common.Clock;
import io.millrace.security.quota.ClientQuotas.Limit;
import io.millrace.security.quota.ClientQuotas.Share;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * Tracks the quota usage of clients on this broker. Thread-safe: the meters are thread-safe and held in a concurrent
 * map. A client that has been idle for a window has no meter, so the map's size follows the number of active clients.
 *
 * <p>The meters take at most 1/32 of the heap. Beyond that they are evicted: first those of clients within their quota,
 * then those with long names, then all. An evicted client starts with a full window, as it would under a new client ID.
 */
public final class QuotaMeters {
    /** The number of meters above which idle ones are swept. */
    private static final int MANY = 1_000;

    private static final double MS_A_SECOND = 1_000;

    private static final int HEAP_DIVISOR = 32;

    /** A meter with its key and map entry, and its entries in {@link QuotaSharing}. */
    private static final int METER_BYTES = 384;

    private final long maxBytes;

    /** Grows with each new meter and is recounted by each sweep. */
    private final AtomicLong usedBytes = new AtomicLong();

    private final Supplier<ClientQuotas> quotas;
    private final long windowNanos;
    private final Clock clock;
    private final Map<Share, QuotaMeter> meters = new ConcurrentHashMap<>();
    private volatile int sweepAbove = MANY;
    private volatile ToDoubleFunction<Share> parts = share -> 1;

    /**
     * Starts with no recorded usage.
     *
     * @param quotas supplies the current quotas
     * @param windowMs the burst allowance: an idle client may use this much time's worth of its quota at once
     */
    public QuotaMeters(Supplier<ClientQuotas> quotas, long windowMs, Clock clock) {
        this(quotas, windowMs, Runtime.getRuntime().maxMemory() / HEAP_DIVISOR, clock);
    }

    QuotaMeters(Supplier<ClientQuotas> quotas, long windowMs, long maxBytes, Clock clock) {
        this.maxBytes = maxBytes;
        this.quotas = quotas;
        this.windowNanos = TimeUnit.MILLISECONDS.toNanos(windowMs);
        this.clock = clock;
    }

    /**
     * A client that exceeds a quota. Immutable.
     *
     * @param waitMs the time until the client is within its quota again
     */
    public record Throttled(Share share, double rate, long waitMs) {}

    /**
     * A client's usage of a quota on this broker since its last long idle period.
     *
     * @param total in the quota's unit: bytes, partitions or percent of a second
     */
    public record Use(Limit limit, double total, long waitMs) {}

    /** Returns the current quotas. The instance stays the same until they change. */
    public ClientQuotas quotas() {
        return quotas.get();
    }

    /** Returns the maximum burst size. */
    public long most(Limit limit) {
        QuotaMeter meter = meters.get(limit.share());
        double part = meter == null ? partOf(limit.share()) : meter.part();
        return (long) Math.min(Long.MAX_VALUE, limit.rate() * part * windowNanos / TimeUnit.SECONDS.toNanos(1));
    }

    /**
     * Records a client's usage.
     *
     * @return the throttle time in milliseconds, or 0 if the client is within its quota
     */
    public long use(Limit limit, double amount) {
        long now = clock.nowNanos();
        long waits = meter(limit.share(), now).use(amount, limit.rate(), now);
        return toMs(waits);
    }

    /** Returns the throttle time in milliseconds, or 0 if the client is within its quota. */
    public long waitMs(Limit limit) {
        long now = clock.nowNanos();
        return toMs(meter(limit.share(), now).exceededNanos(now));
    }

    /**
     * Records the requested usage, unless the client already exceeds its quota. In that case, returns the throttle
     * time.
     */
    public Optional<Long> refusedMs(Limit limit, double amount) {
        long now = clock.nowNanos();
        QuotaMeter meter = meter(limit.share(), now);
        long exceeded = meter.exceededNanos(now);
        if (exceeded > 0) {
            return Optional.of(toMs(exceeded));
        }
        meter.use(amount, limit.rate(), now);
        return Optional.empty();
    }

    private static long toMs(long nanos) {
        return (nanos + 999_999) / 1_000_000;
    }

    private QuotaMeter meter(Share share, long now) {
        QuotaMeter known = meters.get(share);
        if (known != null) {
            return known;
        }
        if (meters.size() > sweepAbove || usedBytes.get() > maxBytes) {
            sweep(now);
        }
        usedBytes.addAndGet(heapBytes(share));
        return meters.computeIfAbsent(share, fresh -> new QuotaMeter(windowNanos, partOf(share), now));
    }

    private static long heapBytes(Share share) {
        return METER_BYTES + 2L * (share.user().length() + share.client().length());
    }

    private double partOf(Share share) {
        return share.kind().isSharable() ? parts.applyAsDouble(share) : 1;
    }

    /** Sets this broker's fraction of each quota. The other brokers have the rest. */
    void divide(ToDoubleFunction<Share> newParts) {
        parts = newParts;
        long now = clock.nowNanos();
        meters.forEach((share, meter) -> meter.resize(partOf(share), now));
    }

    /**
     * Returns the usage of each shared quota since the last call, as a fraction of the quota, or infinity if a client
     * was throttled.
     *
     * @param tookMs the time since the last call
     */
    Map<Share, Double> takeUsed(long tookMs) {
        long now = clock.nowNanos();
        ClientQuotas set = quotas.get();
        Map<Share, Double> used = new HashMap<>();
        meters.forEach((share, meter) -> {
            if (share.kind().isSharable()) {
                limit(set, share)
                        .ifPresent(
                                limit -> used.put(share, meter.takeUsed(now) * MS_A_SECOND / (limit.rate() * tookMs)));
            }
        });
        return used;
    }

    /** Concurrent sweeps are harmless: an idle meter can be recreated. */
    private void sweep(long now) {
        boolean full = usedBytes.get() > maxBytes;
        forget((share, meter) -> meter.isAsNew(now));
        if (full) {
            forgetIfHalfFull((share, meter) -> meter.exceededNanos(now) == 0);
            forgetIfHalfFull((share, meter) -> heapBytes(share) > 2 * METER_BYTES);
            forgetIfHalfFull((share, meter) -> true);
        }
        sweepAbove = Math.max(MANY, 2 * meters.size());
    }

    private void forgetIfHalfFull(BiPredicate<Share, QuotaMeter> dispensable) {
        if (usedBytes.get() > maxBytes / 2) {
            forget(dispensable);
        }
    }

    private void forget(BiPredicate<Share, QuotaMeter> dispensable) {
        meters.entrySet().removeIf(entry -> dispensable.test(entry.getKey(), entry.getValue()));
        usedBytes.set(meters.keySet().stream().mapToLong(QuotaMeters::heapBytes).sum());
    }

    int meterCount() {
        return meters.size();
    }

    /** Returns the currently throttled clients, longest throttle time first. */
    public List<Throttled> throttled() {
        long now = clock.nowNanos();
        ClientQuotas set = quotas.get();
        List<Throttled> throttled = new ArrayList<>();
        meters.forEach((share, meter) -> {
            long exceeded = meter.exceededNanos(now);
            if (exceeded > 0) {
                limit(set, share).ifPresent(limit -> throttled.add(new Throttled(share, limit.rate(), toMs(exceeded))));
            }
        });
        throttled.sort(Comparator.comparingLong(Throttled::waitMs).reversed());
        return throttled;
    }

    /** Returns the usage of all recently active clients. */
    public List<Use> uses() {
        long now = clock.nowNanos();
        ClientQuotas set = quotas.get();
        List<Use> uses = new ArrayList<>();
        meters.forEach((share, meter) -> limit(set, share)
                .ifPresent(limit -> uses.add(new Use(limit, meter.used(), toMs(meter.exceededNanos(now))))));
        return uses;
    }

    private static Optional<Limit> limit(ClientQuotas set, Share share) {
        return share.kind() == QuotaKind.CONNECTIONS
                ? set.ofAddress(share.client())
                : set.of(share.kind(), share.user(), share.client());
    }
}
