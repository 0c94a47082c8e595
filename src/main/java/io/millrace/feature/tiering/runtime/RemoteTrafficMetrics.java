package io.millrace.feature.tiering.runtime;

import io.millrace.common.metrics.Exposition;
import io.vertx.core.Future;
import java.util.concurrent.atomic.LongAdder;

/** Remote storage traffic metrics, under Kafka's metric names. Thread-safe. */
final class RemoteTrafficMetrics {
    private static final String PREFIX = "kafka_server_brokertopicmetrics_remote";

    private final Counters copies = new Counters("copy", "Segment uploads to remote storage");
    private final Counters fetches = new Counters("fetch", "Reads from remote storage");
    private final Counters deletions = new Counters("delete", "Deletions from remote storage");

    /** The counters for one type of operation. */
    static final class Counters {
        private final String name;
        private final String help;
        private final LongAdder bytes = new LongAdder();
        private final LongAdder requests = new LongAdder();
        private final LongAdder errors = new LongAdder();

        private Counters(String name, String help) {
            this.name = name;
            this.help = help;
        }

        /** Counts a request, and its bytes or its error when it completes. */
        <T> Future<T> count(long sizeBytes, Future<T> work) {
            requests.increment();
            return work.onSuccess(done -> bytes.add(sizeBytes)).onFailure(failed -> errors.increment());
        }

        private void addTo(Exposition out) {
            out.counter(PREFIX + name + "requests_total", help).sample(requests.sum());
            out.counter(PREFIX + name + "errors_total", help + " that failed").sample(errors.sum());
        }

        private void addBytesTo(Exposition out) {
            out.counter(PREFIX + name + "bytes_total", help + ", in bytes").sample(bytes.sum());
        }
    }

    Counters copies() {
        return copies;
    }

    Counters fetches() {
        return fetches;
    }

    Counters deletions() {
        return deletions;
    }

    void addTo(Exposition out) {
        copies.addTo(out);
        copies.addBytesTo(out);
        fetches.addTo(out);
        fetches.addBytesTo(out);
        deletions.addTo(out);
    }
}
