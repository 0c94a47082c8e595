package io.millrace.common.metrics;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Client request metrics by API key: the count, the time until the response was ready, and the
 * errors. Thread-safe because its slots are filled before publication and hold adders.
 */
public final class RequestMeters {
    private final @Nullable Meter[] byKey;

    /** Creates meters for the given APIs. Other APIs are not counted. */
    public RequestMeters(List<Api> apis) {
        int length = apis.stream().mapToInt(Api::key).max().orElse(-1) + 1;
        byKey = new Meter[length];
        apis.forEach(api -> byKey[api.key()] = new Meter(api.name()));
    }

    /** An API key and its name in metrics, such as {@code Produce}. Immutable. */
    public record Api(int key, String name) {}

    /** The metrics of one API. Thread-safe because it consists of adders. */
    public static final class Meter {
        private final String name;
        private final Latency latency = new Latency();
        private final LongAdder internalErrors = new LongAdder();
        private final Map<String, LongAdder> errors = new ConcurrentHashMap<>();

        private Meter(String name) {
            this.name = name;
        }

        public String name() {
            return name;
        }

        public Latency latency() {
            return latency;
        }

        /** Returns how often each error code was returned, by name. */
        public Map<String, Long> errors() {
            Map<String, Long> counts = new TreeMap<>();
            errors.forEach((error, count) -> counts.put(error, count.sum()));
            return counts;
        }

        public long internalErrors() {
            return internalErrors.sum();
        }
    }

    /** Records a request that completed or failed with an internal error. */
    public void recordRequest(int apiKey, long tookNanos, boolean bug) {
        Meter meter = find(apiKey);
        if (meter != null) {
            meter.latency.record(tookNanos);
            if (bug) {
                meter.internalErrors.increment();
            }
        }
    }

    /** Records occurrences of an error code in a response. */
    public void recordErrors(int apiKey, String error, int count) {
        Meter meter = find(apiKey);
        if (meter != null) {
            LongAdder known = meter.errors.get(error); // Unlike computeIfAbsent, this never locks.
            (known != null ? known : meter.errors.computeIfAbsent(error, name -> new LongAdder())).add(count);
        }
    }

    private @Nullable Meter find(int apiKey) {
        return apiKey < 0 || apiKey >= byKey.length ? null : byKey[apiKey];
    }

    /** Returns the latency histogram of an API. It stays empty for an API that is not counted. */
    public Latency latency(String name) {
        return all().stream()
                .filter(meter -> meter.name().equals(name))
                .map(Meter::latency)
                .findFirst()
                .orElseGet(Latency::new);
    }

    public List<Meter> all() {
        List<Meter> all = new ArrayList<>();
        for (Meter meter : byKey) {
            if (meter != null) {
                all.add(meter);
            }
        }
        return all;
    }
}
