package io.millrace.server;

import io.millrace.common.Clock;
import io.millrace.http.alert.AlertSource;
import io.millrace.http.alert.LocalAlert;
import io.millrace.service.RestoredProducers;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Raises an alert for the producers that a restored topic has stopped. Thread-safe because its one mutable field is volatile. */
final class StoppedProducerAlert implements AlertSource {
    /** A restarted client cannot be told from the stopped one, so only time ends the alert of a client that stays connected. */
    private static final long LASTS_MS = Duration.ofHours(1).toMillis();

    private volatile List<LocalAlert> current = List.of();

    StoppedProducerAlert(RestoredProducers producers, Clock clock, long intervalMs) {
        producers
                .vertx()
                .setPeriodic(
                        intervalMs,
                        tick -> producers
                                .stoppedSince(clock.nowMs() - LASTS_MS)
                                .onSuccess(names -> current = names.map(StoppedProducerAlert::alert).stream()
                                        .toList()));
    }

    private static LocalAlert alert(String names) {
        return new LocalAlert(
                "producer_stopped",
                "Restart these producers, unless you already have: " + names
                        + ". They have repeated sequence numbers from before their topic was deleted and restored, so their sends fail.",
                Map.of(),
                false);
    }

    @Override
    public List<LocalAlert> current() {
        return current;
    }
}
