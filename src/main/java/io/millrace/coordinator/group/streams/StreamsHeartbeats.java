package io.millrace.coordinator.group.streams;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat;
import io.millrace.coordinator.group.common.RebalanceCause;
import io.millrace.coordinator.group.common.StreamsGroupConfig;
import io.millrace.coordinator.group.common.StreamsSettings;
import io.millrace.coordinator.group.common.TopicCatalog;
import io.millrace.coordinator.group.event.CurrentAssignment;
import io.millrace.coordinator.group.event.CurrentTaskAssignment;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.ReconciliationState;
import io.millrace.coordinator.group.event.StreamsGroupEvent;
import io.millrace.coordinator.group.event.StreamsTopology;
import io.millrace.coordinator.group.streams.task.Tasks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Handles StreamsGroupHeartbeat (KIP-1071): identifies the member, validates its topology against the topics, updates
 * the target assignment if needed, and reconciles the member with it. Stateless; mutates the groups of its worker.
 */
public final class StreamsHeartbeats {
    private final StreamsSettings settings;
    private final TopicCatalog catalog;
    private final StreamsMembership membership;
    private final StreamsSessions sessions;

    public StreamsHeartbeats(int maxSize, StreamsSettings settings, TopicCatalog catalog) {
        this.settings = settings;
        this.catalog = catalog;
        this.membership = new StreamsMembership(maxSize);
        this.sessions = new StreamsSessions(settings, membership);
    }

    public StreamsSessions sessions() {
        return sessions;
    }

    public void heartbeat(
            StreamsGroup group,
            StreamsGroupHeartbeat heartbeat,
            ReplyToken<StreamsGroupHeartbeat.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        decisionBuilder.complete(
                replyTo,
                membership.find(group, heartbeat).flatMap(known -> process(group, known, heartbeat, decisionBuilder)));
    }

    /** All validation happens before any event is emitted. */
    private Outcome<StreamsGroupHeartbeat.Reply> process(
            StreamsGroup group,
            Optional<StreamsMember> known,
            StreamsGroupHeartbeat heartbeat,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        return topologyOf(group, heartbeat).flatMap(topology -> {
            long hash = group.softState().hashOf(topology, catalog);
            return group.softState().planOf(topology, hash, catalog).flatMap(plan -> {
                Optional<OperationError> noTasks = StreamsMemberValidator.validate(plan, heartbeat.owned());
                if (noTasks.isPresent()) {
                    return new Outcome.Refused<>(noTasks.get());
                }
                boolean topicsFirst = heartbeat.topicsFirst() && !plan.missing().isEmpty();
                return Outcome.done(
                        topicsFirst
                                ? StreamsGroupHeartbeat.Reply.forMissingTopics(heartbeat.memberId(), plan.missing())
                                : process(group, known, heartbeat, topology, plan, decisionBuilder));
            });
        });
    }

    /** The topology belongs to the group and can be replaced only while the group is empty. */
    private static Outcome<StreamsTopology> topologyOf(StreamsGroup group, StreamsGroupHeartbeat heartbeat) {
        Optional<StreamsTopology> said = heartbeat.topology();
        Optional<StreamsTopology> stored = group.topology();
        if (said.isPresent()) {
            boolean fits = stored.isEmpty()
                    || group.members().isEmpty()
                    || stored.get().equals(said.get());
            boolean stale =
                    stored.isPresent() && stored.get().epoch() > said.get().epoch();
            return fits || stale
                    ? Outcome.done(stale && !group.members().isEmpty() ? stored.get() : said.get())
                    : Outcome.refused(
                            Reason.INVALID_REQUEST,
                            "Topology updates are not supported yet. Group " + group.groupId()
                                    + " is running a different topology. Stop all of its instances before starting the changed"
                                    + " application. A static member (group.instance.id) leaves only when its session expires.");
        }
        return stored.map(Outcome::done)
                .orElseGet(() -> Outcome.refused(
                        Reason.FENCED_MEMBER_EPOCH,
                        "The coordinator no longer has the topology of group " + group.groupId()
                                + ". The member must rejoin the group."));
    }

    private StreamsGroupHeartbeat.Reply process(
            StreamsGroup group,
            Optional<StreamsMember> known,
            StreamsGroupHeartbeat heartbeat,
            StreamsTopology topology,
            TopologyPlan plan,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        StreamsGroupConfig rules = settings.of(group.groupId());
        if (known.isEmpty()) {
            group.softState().recordJoin(group.members().isEmpty(), decisionBuilder.nowMs());
            group.softState().returning().onJoining(group, heartbeat.processId().orElse(""), decisionBuilder.nowMs());
        }
        group.softState().returning().resolved(heartbeat.memberId());
        List<RebalanceCause> causes = new ArrayList<>();
        boolean otherTopology = !group.topology().equals(Optional.of(topology));
        if (otherTopology) {
            decisionBuilder.emit(new StreamsGroupEvent.TopologyStored(group.groupId(), topology));
        }
        Tasks before = known.map(member -> member.assignment().assigned()).orElse(Tasks.NONE);
        boolean hadEndpoint = known.flatMap(member -> member.spec().endpoint()).isPresent();
        membership.register(group, known, heartbeat, decisionBuilder).ifPresent(causes::add);
        if (otherTopology) {
            causes.add(RebalanceCause.requested("the topology changed"));
        }
        group.softState().recordTaskOffsets(heartbeat.memberId(), heartbeat.progress(), topology);
        changeEpoch(group, topology, plan, rules, causes, decisionBuilder);
        if (group.isTargetOutdated() && !isDelayed(group, plan, rules, decisionBuilder.nowMs())) {
            StreamsTargets.compute(group, plan, rules, decisionBuilder);
            if (plan.isReady()) {
                group.softState().endInitialDelay();
                group.softState().returning().onAssigned(group, plan);
            }
        }
        StreamsMember member = reconcile(group, heartbeat, decisionBuilder);
        sessions.start(group, member.memberId(), decisionBuilder);
        if (heartbeat.shutdown()) {
            group.softState().requestShutdown(member.memberId());
        }
        if (group.history().isRebalancing() && group.stateLabel().equals("Stable")) {
            group.softState().returning().onStable(group);
            group.history().finish(group.groupEpoch(), group.members().size(), decisionBuilder.nowMs());
        }
        boolean changed = !member.assignment().assigned().equals(before);
        boolean hasEndpoint = member.spec().endpoint().isPresent();
        if (hadEndpoint != hasEndpoint || (hasEndpoint && changed)) {
            group.softState().endpointsChanged();
        }
        return new StreamsResponseBuilder(group, member, plan, rules, decisionBuilder.nowMs())
                .build(heartbeat, changed || mayHaveMissedResponse(known, member, heartbeat), catalog);
    }

    /**
     * Returns whether a response may have been lost: the member sends its previous epoch or reports different tasks.
     */
    private static boolean mayHaveMissedResponse(
            Optional<StreamsMember> known, StreamsMember member, StreamsGroupHeartbeat heartbeat) {
        boolean inEpoch = known.filter(before -> before.assignment().memberEpoch() == heartbeat.memberEpoch())
                .isPresent();
        boolean runsOthers = heartbeat
                .owned()
                .filter(tasks -> !tasks.equals(member.assignment().assigned()))
                .isPresent();
        return !inEpoch || runsOthers;
    }

    private void changeEpoch(
            StreamsGroup group,
            StreamsTopology topology,
            TopologyPlan plan,
            StreamsGroupConfig rules,
            List<RebalanceCause> causes,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        StreamsGroupEvent.GroupEpoch latest = group.epochEvent();
        long hash = group.softState().hashOf(topology, catalog);
        int ready = plan.isReady() ? topology.epoch() : StreamsGroup.NO_TOPOLOGY;
        if (hash != latest.metadataHash() || ready != latest.readyTopologyEpoch()) {
            boolean complete = latest.readyTopologyEpoch() == StreamsGroup.NO_TOPOLOGY && plan.isReady();
            causes.add(RebalanceCause.requested(
                    complete
                            ? "all topics of the topology are available"
                            : "the metadata of the topology's topics changed"));
        }
        if (!rules.assignmentConfigs().equals(latest.configs())) {
            causes.add(RebalanceCause.requested("the group config changed"));
        }
        if (!causes.isEmpty()) {
            if (latest.epoch() == 0) {
                causes.subList(1, causes.size()).clear(); // Everything differs for a new group.
            }
            causes.forEach(cause -> group.history().recordCause(cause, decisionBuilder.nowMs()));
            decisionBuilder.emit(new StreamsGroupEvent.GroupEpoch(
                    group.groupId(), group.nextEpoch(), hash, ready, rules.assignmentConfigs()));
        }
    }

    static boolean isDelayed(StreamsGroup group, TopologyPlan plan, StreamsGroupConfig rules, long nowMs) {
        return !group.hasAssignmentIntervalPassed(nowMs, rules.assignmentIntervalMs())
                || (plan.isReady()
                        && group.softState().isInInitialDelay(nowMs, rules.initialDelayMs(), rules.initialQuietMs()))
                || (plan.isReady() && group.softState().returning().shouldDelayAssignment(group, plan, rules, nowMs));
    }

    private StreamsMember reconcile(
            StreamsGroup group, StreamsGroupHeartbeat heartbeat, DecisionBuilder<GroupEvent> decisionBuilder) {
        StreamsMember member = group.member(heartbeat.memberId()).orElseThrow();
        if (member.assignment().phase() == ReconciliationState.STABLE
                && member.assignment().memberEpoch() == group.targetEpoch()) {
            return member; // The common case, which must avoid indexing the tasks of all members.
        }
        boolean joins = heartbeat.memberEpoch() == StreamsGroupHeartbeat.JOIN_EPOCH;
        CurrentTaskAssignment next = new TaskReconciliation(
                        member,
                        group.targetEpoch(),
                        new TaskHolders(group.members()),
                        joins ? Optional.of(Tasks.NONE) : heartbeat.owned())
                .next();
        if (!next.equals(member.assignment())) {
            decisionBuilder.emit(new StreamsGroupEvent.MemberProgressed(group.groupId(), member.memberId(), next));
            sessions.scheduleRevocationTimeout(group, member.with(next), decisionBuilder);
        }
        return member.with(next);
    }

    /** Handles a member that leaves permanently or temporarily. */
    public void leave(
            StreamsGroup group,
            StreamsGroupHeartbeat heartbeat,
            ReplyToken<StreamsGroupHeartbeat.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        Outcome<StreamsMember> known =
                StreamsMemberValidator.requireMember(group, heartbeat.memberId(), heartbeat.instanceId());
        if (known instanceof Outcome.Done<StreamsMember> done) {
            StreamsMember member = done.value();
            if (heartbeat.shutdown()) {
                group.softState().requestShutdown(member.memberId());
            }
            if (heartbeat.memberEpoch() == CurrentAssignment.AWAY) {
                CurrentTaskAssignment resting = member.assignment().resting(CurrentAssignment.AWAY);
                decisionBuilder.emit(
                        new StreamsGroupEvent.MemberProgressed(group.groupId(), member.memberId(), resting));
                sessions.scheduleRevocationTimeout(group, member.with(resting), decisionBuilder);
                sessions.start(group, member.memberId(), decisionBuilder);
            } else {
                group.softState().returning().onLeaving(group, member, true, decisionBuilder.nowMs());
                membership.remove(
                        group,
                        member.memberId(),
                        RebalanceCause.requested("member " + member.memberId() + " left"),
                        decisionBuilder);
            }
        }
        decisionBuilder.complete(
                replyTo,
                known.map(member ->
                        StreamsGroupHeartbeat.Reply.forLeavingMember(heartbeat.memberId(), heartbeat.memberEpoch())));
    }
}
