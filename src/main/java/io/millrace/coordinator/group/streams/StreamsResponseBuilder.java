package io.millrace.coordinator.group.streams;

import io.millrace.coordinator.group.command.StreamsGroupHeartbeat;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat.Hindrance;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat.Status;
import io.millrace.coordinator.group.event.ReconciliationState;
import io.millrace.coordinator.group.common.StreamsGroupConfig;
import io.millrace.coordinator.group.common.TopicCatalog;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds the response to a streams group heartbeat. Confined to one decision. */
record StreamsResponseBuilder(
        StreamsGroup group, StreamsMember member, TopologyPlan plan, StreamsGroupConfig rules, long nowMs) {
    /** The heartbeat interval of a member that is waiting for others. It would otherwise wait for seconds. */
    static final int SOON_MS = 100;

    StreamsGroupHeartbeat.Reply to(StreamsGroupHeartbeat heartbeat, boolean tell, TopicCatalog catalog) {
        int endpoints = group.moment().endpointEpoch();
        return new StreamsGroupHeartbeat.Reply(
                member.memberId(),
                member.progress().memberEpoch(),
                waits() ? Math.min(SOON_MS, rules.heartbeatIntervalMs()) : rules.heartbeatIntervalMs(),
                rules.taskOffsetIntervalMs(),
                rules.acceptableRecoveryLag(),
                statuses(),
                tell ? Optional.of(member.progress().assigned()) : Optional.empty(),
                endpoints,
                endpoints == heartbeat.knownEndpoints()
                        ? Optional.empty()
                        : Optional.of(StreamsEndpoints.of(group, plan, catalog)),
                plan.missing());
    }

    private boolean waits() {
        return group.wantsTarget() || member.progress().phase() == ReconciliationState.UNRELEASED_PARTITIONS;
    }

    private String delayReason() {
        if (group.moment().returning().areAwaited(group, plan, rules, nowMs)) {
            return "Assignment delayed while instances restart (group.streams.rejoin.delay.ms).";
        }
        return group.isNew()
                ? "Assignment delayed due to the configured initial rebalance delay."
                : "Assignment delayed due to the configured assignment interval.";
    }

    private List<Status> statuses() {
        List<Status> statuses = new ArrayList<>();
        group.topology()
                .filter(topology -> member.spec().topologyEpoch() < topology.epoch())
                .ifPresent(topology -> statuses.add(new Status(
                        Hindrance.STALE_TOPOLOGY,
                        "The member's topology epoch " + member.spec().topologyEpoch()
                                + " is behind the group's topology epoch " + topology.epoch() + ".")));
        if (group.wantsTarget() && member.progress().assigned().isEmpty()) {
            statuses.add(new Status(Hindrance.ASSIGNMENT_DELAYED, delayReason()));
        }
        plan.problem().ifPresent(statuses::add);
        group.moment()
                .shutdownBy()
                .ifPresent(who -> statuses.add(new Status(
                        Hindrance.SHUTDOWN_APPLICATION,
                        "Streams group member " + who
                                + " encountered a fatal error and requested a shutdown for the entire application.")));
        List<String> untagged = rules.rackTags().stream()
                .filter(tag -> !member.spec().tags().containsKey(tag))
                .toList();
        if (!untagged.isEmpty()) {
            statuses.add(new Status(
                    Hindrance.MISSING_CLIENT_TAGS,
                    "Missing required client tags for rack-aware standby assignment: " + untagged
                            + ". Configure them via 'client.tag.<tagKey>' in your Streams config."));
        }
        return statuses;
    }
}
