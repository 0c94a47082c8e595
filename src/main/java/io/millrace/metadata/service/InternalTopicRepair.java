package io.millrace.metadata.service;

import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.controller.InternalTopicDecisions;
import io.millrace.metadata.controller.InternalTopicDecisions.Correction;
import io.millrace.metadata.runtime.MetadataCommands;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Corrects the stored configs of internal topics that an older version, an import or a restore left wrong, and reports it. This
 * broker's own logs do not wait for it, because their effective configs always include the required ones. Thread-safe.
 */
public final class InternalTopicRepair {
    private static final Logger log = LoggerFactory.getLogger(InternalTopicRepair.class);
    private static final long CHECK_INTERVAL_MS = 5_000;
    private static final long REPORT_RETENTION_MS = Duration.ofDays(1).toMillis();

    private final MetadataCommands metadata;
    private final ClusterView cluster;
    private final BrokerConfig startup;
    private final Clock clock;
    private final Map<String, Report> reports = new ConcurrentHashMap<>();
    private final AtomicBoolean inFlight = new AtomicBoolean();

    /** The version of the last image that needed no correction. */
    private volatile long validVersion = -1;

    /** A correction that this broker has committed. Immutable. */
    public record Report(String topic, String message, long monotonicMs) {}

    public InternalTopicRepair(MetadataCommands metadata, ClusterView cluster, BrokerConfig startup, Clock clock) {
        this.metadata = metadata;
        this.cluster = cluster;
        this.startup = startup;
        this.clock = clock;
    }

    /** Checks now and then periodically. Returns an action that stops the checks. */
    public Runnable start(Vertx vertx) {
        long timer = vertx.setPeriodic(1, CHECK_INTERVAL_MS, tick -> check());
        return () -> vertx.cancelTimer(timer);
    }

    /** Returns the corrections of the last day. */
    public List<Report> recentReports() {
        long nowMs = clock.monotonicMs();
        return reports.values().stream()
                .filter(report -> nowMs - report.monotonicMs() < REPORT_RETENTION_MS)
                .toList();
    }

    private void check() {
        ClusterImage image = cluster.image();
        if (image.version() == validVersion
                || InternalTopicDecisions.correct(startup, image).changes().isEmpty()) {
            validVersion = image.version();
        } else if (inFlight.compareAndSet(false, true)) {
            metadata.submit(state -> InternalTopicDecisions.correct(startup, state.image()))
                    .onComplete(done -> inFlight.set(false))
                    .onSuccess(this::onOutcome)
                    .onFailure(failure -> logFailure(failure.toString()));
        }
    }

    private void onOutcome(Outcome<List<Correction>> outcome) {
        switch (outcome) {
            case Outcome.Done<List<Correction>> done -> done.value().forEach(this::report);
            case Outcome.Refused<List<Correction>> refused ->
                logFailure(refused.error().message());
        }
    }

    private static void logFailure(String cause) {
        log.warn("Failed to correct the configs of internal topics, will retry: {}", cause);
    }

    private void report(Correction correction) {
        String topic = correction.definition().topic();
        String message = "Corrected internal topic %s, which had %s. It may already have lost records, so check %s."
                .formatted(
                        topic,
                        String.join(", ", correction.wrongConfigs()),
                        correction.definition().contents());
        log.warn("{}", message);
        reports.put(topic, new Report(topic, message, clock.monotonicMs()));
    }
}
