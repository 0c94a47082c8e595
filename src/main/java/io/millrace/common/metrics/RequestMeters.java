package io.millrace.common.metrics;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Client request metrics by API key: the count, the time until the response was ready, and the number of internal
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

        private Meter(String name) {
            this.name = name;
        }

        public String name() {
            return name;
        }

        public Latency latency() {
            return latency;
        }

        public long internalErrors() {
            return internalErrors.sum();
        }
    }

    /** Records a request that completed or failed with an internal error. */
    public void recordRequest(int apiKey, long tookNanos, boolean bug) {
        if (apiKey < 0 || apiKey >= byKey.length) {
            return;
        }
        Meter meter = byKey[apiKey];
        if (meter != null) {
            meter.latency.record(tookNanos);
            if (bug) {
                meter.internalErrors.increment();
            }
        }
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
