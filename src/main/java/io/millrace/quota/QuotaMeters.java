package io.millrace.quota;

import io.millrace.common.Clock;
import io.millrace.quota.ClientQuotas.Limit;
import io.millrace.quota.ClientQuotas.Share;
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
 * What clients have used of their quotas on this node. Thread-safe: every meter is, and they are in a concurrent map. Whoever was quiet
 * for a window has no meter, so that the map is as large as the number of clients that are busy.
 *
 * <p>The meters take at most a 32nd of the heap. Beyond that, meters are forgotten: first those of clients that are within their
 * quota, then those with long names, then all. A forgotten client starts with a full window, as it would under a new client ID.
 */
public final class QuotaMeters {
    /** How many meters there may be before those of quiet clients are looked for. */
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
     * Nobody has used anything.
     *
     * @param quotas that are set now
     * @param windowMs how much a client that was quiet may use at once: what its quota allows for in this time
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
     * A client that is beyond a quota. Immutable.
     *
     * @param waitMs how long it has to be quiet until it is within its quota again
     */
    public record Throttled(Share share, double rate, long waitMs) {}

    /**
     * What a client has used of a quota on this node, since it was last quiet for long.
     *
     * @param total bytes, partitions or percents of a second, as its quota is in
     */
    public record Use(Limit limit, double total, long waitMs) {}

    /** The quotas that are set now; the same object until they change. */
    public ClientQuotas quotas() {
        return quotas.get();
    }

    /** The most that a client may use at once. */
    public long most(Limit limit) {
        QuotaMeter meter = meters.get(limit.share());
        double part = meter == null ? partOf(limit.share()) : meter.part();
        return (long) Math.min(Long.MAX_VALUE, limit.rate() * part * windowNanos / TimeUnit.SECONDS.toNanos(1));
    }

    /**
     * Counts what a client used.
     *
     * @return milliseconds that it has to be quiet until it is within its quota again; 0 when it is
     */
    public long use(Limit limit, double amount) {
        long now = clock.nowNanos();
        long waits = meter(limit.share(), now).use(amount, limit.rate(), now);
        return toMs(waits);
    }

    /** Milliseconds that a client has to be quiet until it is within its quota again; 0 when it is. */
    public long waitMs(Limit limit) {
        long now = clock.nowNanos();
        return toMs(meter(limit.share(), now).exceededNanos(now));
    }

    /** Counts what a client wants to use unless it is beyond its quota already; tells then how long that lasts. */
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

    /** From now on this node has these parts of the quotas; other nodes have the rest. */
    void divide(ToDoubleFunction<Share> newParts) {
        parts = newParts;
        long now = clock.nowNanos();
        meters.forEach((share, meter) -> meter.resize(partOf(share), now));
    }

    /**
     * What was used of the quotas that nodes share since the last call, as parts of them; infinite where a client had to wait.
     *
     * @param tookMs time since the last call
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

    /** Two at a time do no harm: a meter that is as good as new can be made again. */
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

    /** Clients that have to be quiet now, the one with the longest wait first. */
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

    /** Every client that has used something of a quota lately. */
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
