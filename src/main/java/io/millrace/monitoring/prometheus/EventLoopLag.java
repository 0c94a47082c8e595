package io.millrace.monitoring.prometheus;

import io.millrace.common.Clock;
import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.Latency;
import io.millrace.common.metrics.MetricsSource;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;

/**
 * Measures event loop lag and idle time: a verticle on each event loop sets a timer and records how late it fires. Thread-safe
 * because it consists of adders.
 */
public final class EventLoopLag implements MetricsSource {
    private static final long INTERVAL_MS = 500;

    private final Clock clock;
    private final Latency lag = new Latency();
    private final ThreadIdleRatio idle;

    public EventLoopLag(Clock clock) {
        this.clock = clock;
        this.idle = new ThreadIdleRatio(clock);
    }

    /** Starts measuring this many event loops, until they shut down. */
    public Future<String> startProbes(Vertx vertx, int eventLoops) {
        return vertx.deployVerticle(Probe::new, new DeploymentOptions().setInstances(eventLoops));
    }

    /** The probe for one event loop, confined to that loop. */
    private final class Probe extends VerticleBase {
        private long dueNanos;

        @Override
        public Future<?> start() {
            idle.addCurrentThread();
            arm();
            return Future.succeededFuture();
        }

        private void arm() {
            dueNanos = clock.nowNanos() + INTERVAL_MS * 1_000_000;
            vertx.setTimer(INTERVAL_MS, fired -> {
                lag.record(Math.max(0, clock.nowNanos() - dueNanos));
                arm();
            });
        }
    }

    @Override
    public void addTo(Exposition out) {
        out.gauge("millrace_event_loop_lag_seconds", "Event loop delay since startup, measured with a timer")
                .sample(lag.quantileMs(0.5) / 1e3, "quantile", "0.50")
                .sample(lag.quantileMs(0.99) / 1e3, "quantile", "0.99")
                .sample(lag.quantileMs(1) / 1e3, "quantile", "1");
        idle.read().ifPresent(ratio -> {
            out.gauge(
                            "kafka_network_socketserver_networkprocessoravgidle_percent",
                            "Idle ratio of the event loops, from 0 to 1")
                    .sample(ratio);
            out.gauge(
                            "kafka_server_kafkarequesthandlerpool_requesthandleravgidle_percent",
                            "Idle ratio of the event loops, which also run the request handlers")
                    .sample(ratio);
        });
    }
}
