package io.millrace.coordinator.group.service;

import io.millrace.common.Clock;
import io.millrace.coordinator.group.monitor.GroupAlert;
import io.millrace.coordinator.group.monitor.GroupAlert.Kind;
import io.millrace.coordinator.group.monitor.GroupAlerts;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Group alerts that components of this broker raise on events, in addition to those that {@link GroupMonitor} finds by
 * polling. Thread-safe because the map is concurrent; only the component that raised an alert clears it.
 */
public final class RaisedAlerts {
    private static final Logger log = LoggerFactory.getLogger(RaisedAlerts.class);

    private final Clock clock;
    private final GroupEvents events;
    private final Map<AlertKey, GroupAlert> active = new ConcurrentHashMap<>();

    private record AlertKey(Kind kind, String groupId) {}

    public RaisedAlerts(Vertx vertx, Clock clock) {
        this.clock = clock;
        this.events = new GroupEvents(vertx.eventBus());
    }

    /** Raises an alert, or updates the message of an active one. */
    public void raise(Kind kind, String groupId, String message) {
        AlertKey subject = new AlertKey(kind, groupId);
        GroupAlert before = active.get(subject);
        GroupAlert alert = new GroupAlert(kind, groupId, message, before == null ? clock.nowMs() : before.raisedMs());
        active.put(subject, alert);
        if (before == null) {
            log.warn("ALERT {}: {}", kind.label(), message);
            events.publishAlerts(new GroupAlerts.Changes(List.of(alert), List.of(), List.of()));
        }
    }

    /** Clears an alert. Does nothing if it is not active. */
    public void clear(Kind kind, String groupId) {
        GroupAlert alert = active.remove(new AlertKey(kind, groupId));
        if (alert != null) {
            log.info("Alert {} resolved: {}", kind.label(), alert.message());
            events.publishAlerts(new GroupAlerts.Changes(List.of(), List.of(alert), List.of()));
        }
    }

    public boolean isActive(Kind kind, String groupId) {
        return active.containsKey(new AlertKey(kind, groupId));
    }

    List<GroupAlert> active() {
        return List.copyOf(active.values());
    }
}
