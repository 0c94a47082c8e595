package io.millrace.server.memory;

import io.millrace.common.Clock;
import io.millrace.common.memory.HeapAccount;
import io.millrace.common.memory.HeapBudget;
import io.millrace.common.memory.HeapUse;
import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.MetricsSource;
import io.millrace.common.text.Amounts;
import io.millrace.http.HealthCheck;
import io.millrace.server.memory.HeapPressure.Level;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** The state of the heap as metrics and as health checks, from which alerts are raised. Thread-safe. */
public final class HeapReport implements MetricsSource {
    private static final int NEAR_LIMIT_PERCENT = 90;
    private static final long REJECTION_MEMORY_MS = TimeUnit.MINUTES.toMillis(5);

    /** These evict entries at their limit, so reaching it is normal. */
    private static final Set<HeapUse> EVICTING = EnumSet.of(HeapUse.PRODUCERS, HeapUse.SESSIONS);

    private final HeapBudget budget;
    private final HeapPressure pressure;
    private final Clock clock;
    private final Map<HeapUse, Rejections> rejections = new ConcurrentHashMap<>();

    private record Rejections(long count, long lastMs) {}

    HeapReport(HeapBudget budget, HeapPressure pressure, Clock clock) {
        this.budget = budget;
        this.pressure = pressure;
        this.clock = clock;
    }

    /** Remembers when each account last rejected a request. */
    void recordRejections() {
        for (HeapAccount account : budget.accounts()) {
            Rejections known = rejections.get(account.use());
            if (account.rejections() > (known == null ? 0 : known.count())) {
                rejections.put(account.use(), new Rejections(account.rejections(), clock.monotonicMs()));
            }
        }
    }

    /** Returns an empty list while the heap is healthy. */
    public List<HealthCheck> checks() {
        List<HealthCheck> checks = new ArrayList<>();
        Level level = pressure.level();
        if (level.compareTo(Level.STUCK) >= 0) {
            checks.add(new HealthCheck(
                    HealthCheck.GARBAGE_COLLECTION,
                    false,
                    "is taking nearly all of the JVM's time: the broker is " + describeHeap(),
                    "is taking nearly all of the JVM's time"));
        } else if (level != Level.NORMAL) {
            checks.add(new HealthCheck(HealthCheck.HEAP, true, describeHeap(), "running out of heap"));
        }
        String limited = budget.accounts().stream()
                .filter(account -> isRejecting(account) || isNearLimit(account))
                .map(this::describeLimit)
                .collect(Collectors.joining("; "));
        if (!limited.isEmpty()) {
            checks.add(new HealthCheck(
                    HealthCheck.HEAP_LIMIT,
                    true,
                    limited + ". Delete unused resources, raise the limit, or increase the heap (MILLRACE_HEAP)",
                    "near a heap limit"));
        }
        return checks;
    }

    /** Returns a phrase that follows "The broker is". */
    String describeHeap() {
        return ("running out of heap: %s of %s are in use after garbage collection%s. Delete unused"
                        + " resources, or restart it with more heap (MILLRACE_HEAP)")
                .formatted(
                        Amounts.bytes(pressure.liveBytes()), Amounts.bytes(budget.maxHeapBytes()), describeLargest());
    }

    /** The largest accounts in parentheses; empty if they do not explain a full heap, as while logs are still loading. */
    String describeLargest() {
        String largest = budget.accounts().stream()
                .filter(account -> account.usedBytes() > budget.maxHeapBytes() / 50)
                .sorted(Comparator.comparingLong(HeapAccount::usedBytes).reversed())
                .limit(3)
                .map(account -> account.use().description() + ": " + Amounts.bytes(account.usedBytes()))
                .collect(Collectors.joining("; "));
        return largest.isEmpty() || budget.usedBytes() < budget.maxHeapBytes() / 10 ? "" : " (" + largest + ")";
    }

    private String describeLimit(HeapAccount account) {
        return "%s %s: they take %s, and %s is %s"
                .formatted(
                        isRejecting(account) ? "rejecting more" : "near its limit for",
                        account.use().description(),
                        Amounts.bytes(account.usedBytes()),
                        account.use().configKey(),
                        Amounts.bytes(account.limitBytes()));
    }

    private boolean isRejecting(HeapAccount account) {
        Rejections known = rejections.get(account.use());
        return known != null && clock.monotonicMs() - known.lastMs() < REJECTION_MEMORY_MS;
    }

    private static boolean isNearLimit(HeapAccount account) {
        return !EVICTING.contains(account.use())
                && account.usedBytes() > account.limitBytes() / 100 * NEAR_LIMIT_PERCENT;
    }

    @Override
    public void addTo(Exposition out) {
        out.gauge("millrace_heap_live_bytes", "Heap in use after garbage collection")
                .sample(pressure.liveBytes());
        out.gauge("millrace_heap_capacity_bytes", "Live data above which garbage collection slows the broker down")
                .sample(pressure.capacityBytes());
        byUse(
                out.gauge("millrace_heap_used_bytes", "Estimated heap held by each kind of client state"),
                HeapAccount::usedBytes);
        byUse(
                out.gauge("millrace_heap_limit_bytes", "Heap limit of each kind of client state"),
                HeapAccount::limitBytes);
        byUse(
                out.counter("millrace_heap_rejections_total", "Requests rejected at a heap limit"),
                HeapAccount::rejections);
    }

    private void byUse(Exposition family, ToLongFunction<HeapAccount> value) {
        budget.accounts()
                .forEach(account -> family.sample(
                        value.applyAsLong(account), "use", account.use().label()));
    }
}
