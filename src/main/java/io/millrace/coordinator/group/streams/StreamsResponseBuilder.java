package io.millrace.coordinator.group.streams;

import io.millrace.coordinator.group.command.StreamsGroupHeartbeat;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat.Status;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat.StatusCode;
import io.millrace.coordinator.group.common.StreamsGroupConfig;
import io.millrace.coordinator.group.common.TopicCatalog;
import io.millrace.coordinator.group.event.ReconciliationState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds the response to a streams group heartbeat. Confined to one decision. */
record StreamsResponseBuilder(
        StreamsGroup group, StreamsMember member, TopologyPlan plan, StreamsGroupConfig config, long nowMs) {
    /** The heartbeat interval of a member that is waiting for others. It would otherwise wait for seconds. */
    static final int FAST_HEARTBEAT_MS = 100;

    StreamsGroupHeartbeat.Reply build(StreamsGroupHeartbeat heartbeat, boolean tell, TopicCatalog catalog) {
        int endpoints = group.softState().endpointEpoch();
        return new StreamsGroupHeartbeat.Reply(
                member.memberId(),
                member.assignment().memberEpoch(),
                isWaiting() ? Math.min(FAST_HEARTBEAT_MS, config.heartbeatIntervalMs()) : config.heartbeatIntervalMs(),
                config.taskOffsetIntervalMs(),
                config.acceptableRecoveryLag(),
                statuses(),
                tell ? Optional.of(member.assignment().assigned()) : Optional.empty(),
                endpoints,
                endpoints == heartbeat.knownEndpoints()
                        ? Optional.empty()
                        : Optional.of(StreamsEndpoints.of(group, plan, catalog)),
                plan.missing());
    }

    private boolean isWaiting() {
        return group.isTargetOutdated() || member.assignment().phase() == ReconciliationState.UNRELEASED_PARTITIONS;
    }

    private String delayReason() {
        if (group.softState().returning().shouldDelayAssignment(group, plan, config, nowMs)) {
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
                        StatusCode.STALE_TOPOLOGY,
                        "The member's topology epoch " + member.spec().topologyEpoch()
                                + " is behind the group's topology epoch " + topology.epoch() + ".")));
        if (group.isTargetOutdated() && member.assignment().assigned().isEmpty()) {
            statuses.add(new Status(StatusCode.ASSIGNMENT_DELAYED, delayReason()));
        }
        plan.problem().ifPresent(statuses::add);
        group.softState()
                .shutdownBy()
                .ifPresent(who -> statuses.add(new Status(
                        StatusCode.SHUTDOWN_APPLICATION,
                        "Streams group member " + who
                                + " encountered a fatal error and requested a shutdown for the entire application.")));
        List<String> untagged = config.rackTags().stream()
                .filter(tag -> !member.spec().tags().containsKey(tag))
                .toList();
        if (!untagged.isEmpty()) {
            statuses.add(new Status(
                    StatusCode.MISSING_CLIENT_TAGS,
                    "Missing required client tags for rack-aware standby assignment: " + untagged
                            + ". Configure them via 'client.tag.<tagKey>' in your Streams config."));
        }
        return statuses;
    }
}
