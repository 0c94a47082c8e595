package io.millrace.coordinator.group.service;

import io.millrace.coordinator.group.command.Rebalance;
import io.millrace.coordinator.group.monitor.GroupAlert;
import io.millrace.coordinator.group.monitor.GroupAlerts;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/**
 * Publishes group events on the event bus, for listeners on any broker. Stateless and thread-safe.
 *
 * <pre>
 *  rebalance: {"group", "generation", "began_ms", "took_ms", "members", "reasons": [], "failure_reason"}
 *  alert:     {"name", "group", "raised": true or false, "message", "raised_ms"}
 * </pre>
 */
final class GroupEvents {
    private final EventBus bus;

    GroupEvents(EventBus bus) {
        this.bus = bus;
    }

    void publishRebalance(String groupId, Rebalance publishRebalance) {
        bus.publish(GroupDiagnostics.REBALANCES, json(groupId, publishRebalance));
    }

    private static JsonObject json(String groupId, Rebalance publishRebalance) {
        return new JsonObject()
                .put("group", groupId)
                .put("generation", publishRebalance.generationId())
                .put("began_ms", publishRebalance.startMs())
                .put("took_ms", publishRebalance.durationMs())
                .put("members", publishRebalance.memberCount())
                .put("reasons", new JsonArray(publishRebalance.reasons()))
                .put("failure_reason", publishRebalance.failureReason().orElse(null));
    }

    void publishAlerts(GroupAlerts.Changes changes) {
        changes.raised().forEach(alert -> bus.publish(GroupDiagnostics.ALERTS, json(alert, true)));
        changes.cleared().forEach(alert -> bus.publish(GroupDiagnostics.ALERTS, json(alert, false)));
    }

    private static JsonObject json(GroupAlert alert, boolean raised) {
        return new JsonObject()
                .put("name", alert.kind().label())
                .put("group", alert.groupId())
                .put("raised", raised)
                .put("message", alert.message())
                .put("raised_ms", alert.raisedMs());
    }
}
