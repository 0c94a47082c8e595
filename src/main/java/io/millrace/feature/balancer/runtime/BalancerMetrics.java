package io.millrace.feature.balancer.runtime;

import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.MetricsSource;
import io.millrace.feature.balancer.runtime.BalancerStatus.State;
import io.millrace.metadata.move.MoveRegistration;
import io.millrace.metadata.move.MoveRegistration.Result;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** The balancer's metrics. Only the controller counts, so they can be summed over the brokers. Thread-safe. */
public final class BalancerMetrics implements MetricsSource {
    private final Map<Result, Long> ended = new ConcurrentHashMap<>();
    private final AtomicLong movedBytes = new AtomicLong();
    private volatile Gauges gauges = Gauges.NONE;

    record Gauges(State state, int inFlight, int underloaded) {
        static final Gauges NONE = new Gauges(State.UNKNOWN, 0, 0);
    }

    void set(Gauges current) {
        gauges = current;
    }

    void recordEnd(MoveRegistration move, Result result) {
        ended.merge(result, 1L, Long::sum);
        movedBytes.addAndGet(result == Result.COMPLETED ? move.sizeBytes() : 0);
    }

    @Override
    public void addTo(Exposition out) {
        Gauges now = gauges;
        out.counter("millrace_balancer_moves_total", "Leader and replica moves that have ended");
        for (Result result : Result.values()) {
            out.sample(ended.getOrDefault(result, 0L), "result", result.name().toLowerCase(Locale.ROOT));
        }
        out.counter("millrace_balancer_moved_bytes_total", "Size of the replicas that completed moves have created")
                .sample(movedBytes.get());
        out.gauge("millrace_balancer_moves_in_flight", "Replica moves in progress")
                .sample(now.inFlight());
        out.gauge("millrace_balancer_paused", "1 while optional moves wait for produce latency to recover")
                .sample(now.state() == State.PAUSED ? 1 : 0);
        out.gauge("millrace_balancer_blocked", "1 while the balancer cannot continue without an operator")
                .sample(now.state() == State.BLOCKED ? 1 : 0);
        out.gauge("millrace_balancer_underloaded_brokers", "Brokers with far less than their share, unless balance=on")
                .sample(now.underloaded());
    }
}
