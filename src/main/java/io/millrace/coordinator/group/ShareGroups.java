package io.millrace.coordinator.group;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.WrappingEpoch;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.assignor.PartitionSet;
import io.millrace.coordinator.group.command.ShareGroupDescribe;
import io.millrace.coordinator.group.command.ShareGroupHeartbeat;
import io.millrace.coordinator.group.common.GroupErrors;
import io.millrace.coordinator.group.common.GroupTimer;
import io.millrace.coordinator.group.common.RebalanceCause;
import io.millrace.coordinator.group.common.ShareTimings;
import io.millrace.coordinator.group.common.TopicCatalog;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.ShareGroupEvent;
import io.millrace.coordinator.group.event.ShareGroupEvent.SharedTopic;
import io.millrace.coordinator.group.event.ShareMemberSpec;
import io.millrace.coordinator.group.event.TopicPartitions;
import io.millrace.coordinator.group.migration.Groups;
import io.millrace.coordinator.group.share.ShareGroup;
import io.millrace.coordinator.group.share.ShareMember;
import io.millrace.coordinator.group.share.ShareTargets;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Handles share group heartbeats: identifies the member, updates the target assignment if needed, and builds the
 * response. Partitions need no revocation, because several members may consume one at the same time. Owned by its
 * coordinator.
 */
final class ShareGroups {
    /** The heartbeat interval of a member that has no partitions yet. It would otherwise wait for seconds. */
    static final int FAST_HEARTBEAT_MS = 100;

    /** How long the target assignment waits for share partitions to be initialized, to avoid computing it twice. */
    static final int STATE_INIT_TIMEOUT_MS = 1_000;

    private final Groups groups;
    private final TopicCatalog catalog;
    private final ShareTimings timings;
    private final int maxSize;
    private final ShareTargets targets;
    private final ShareEpochs epochs;
    private final SharePartitionLifecycle states;

    ShareGroups(
            Groups groups,
            TopicCatalog catalog,
            ShareTimings timings,
            int maxSize,
            ShareEpochs epochs,
            SharePartitionLifecycle states) {
        this.groups = groups;
        this.catalog = catalog;
        this.timings = timings;
        this.maxSize = maxSize;
        this.targets = new ShareTargets(catalog);
        this.epochs = epochs;
        this.states = states;
    }

    void heartbeat(
            ShareGroupHeartbeat heartbeat,
            ReplyToken<ShareGroupHeartbeat.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        Optional<OperationError> refusal =
                validate(heartbeat).or(() -> ShareGroup.checkGroupType(groups.byId(heartbeat.groupId())));
        boolean joins = heartbeat.memberEpoch() == ShareGroupHeartbeat.JOIN_EPOCH;
        Optional<ShareGroup> group = refusal.isEmpty() && joins
                ? Optional.of(groups.shareToJoin(heartbeat.groupId()))
                : groups.share(heartbeat.groupId());
        if (refusal.isPresent()) {
            decisionBuilder.reject(replyTo, refusal.get());
        } else if (group.isEmpty()) {
            decisionBuilder.reject(replyTo, GroupErrors.groupNotFound(heartbeat.groupId()));
        } else if (heartbeat.memberEpoch() == ShareGroupHeartbeat.LEAVE_EPOCH) {
            leave(group.get(), heartbeat, replyTo, decisionBuilder);
        } else {
            Outcome<ShareMember> enrolled = registerMember(group.get(), heartbeat, decisionBuilder);
            if (enrolled instanceof Outcome.Refused<ShareMember> refused) {
                decisionBuilder.reject(replyTo, refused.error());
            } else if (enrolled instanceof Outcome.Done<ShareMember> member) {
                reconcile(group.get(), member.value(), heartbeat, replyTo, decisionBuilder);
            }
        }
    }

    private static Optional<OperationError> validate(ShareGroupHeartbeat heartbeat) {
        String wrong = "";
        if (heartbeat.groupId().isBlank()) {
            wrong = "GroupId can't be empty.";
        } else if (heartbeat.memberId().isBlank()) {
            wrong = "MemberId can't be empty.";
        } else if (heartbeat.rackId().map(String::isBlank).orElse(false)) {
            wrong = "RackId can't be empty.";
        } else if (heartbeat.memberEpoch() < ShareGroupHeartbeat.LEAVE_EPOCH) {
            wrong = "MemberEpoch " + heartbeat.memberEpoch() + " is invalid.";
        } else if (heartbeat.memberEpoch() == ShareGroupHeartbeat.JOIN_EPOCH
                && heartbeat.subscribedTopicNames().map(List::isEmpty).orElse(true)) {
            wrong = "SubscribedTopicNames must be set in the first request.";
        }
        return wrong.isEmpty() ? Optional.empty() : Optional.of(new OperationError(Reason.INVALID_REQUEST, wrong));
    }

    private Outcome<ShareMember> registerMember(
            ShareGroup group, ShareGroupHeartbeat heartbeat, DecisionBuilder<GroupEvent> decisionBuilder) {
        Optional<ShareMember> known = group.member(heartbeat.memberId());
        boolean joins = heartbeat.memberEpoch() == ShareGroupHeartbeat.JOIN_EPOCH;
        if (known.isEmpty() && !joins) {
            return new Outcome.Refused<>(GroupErrors.unknownMember(group.groupId(), heartbeat.memberId()));
        }
        if (known.isEmpty() && group.members().size() >= maxSize) {
            return Outcome.refused(
                    Reason.GROUP_MAX_SIZE_REACHED,
                    "Share group " + group.groupId() + " has reached its maximum size of " + maxSize
                            + " members (group.share.max.size).");
        }
        ShareMember member = known.orElseGet(() -> ShareMember.placeholder(heartbeat.memberId()));
        boolean inEpoch =
                heartbeat.memberEpoch() == member.epoch() || heartbeat.memberEpoch() == member.previousEpoch();
        if (!joins && !inEpoch) {
            return Outcome.refused(
                    Reason.FENCED_MEMBER_EPOCH,
                    "Member " + member.memberId() + " sent epoch " + heartbeat.memberEpoch()
                            + ", but its current epoch is " + member.epoch() + ". The member must rejoin the group.");
        }
        ShareMemberSpec next = heartbeat.update(member.spec());
        if (known.isEmpty() || !next.equals(member.spec())) {
            decisionBuilder.emit(new ShareGroupEvent.MemberSpecified(group.groupId(), member.memberId(), next));
        }
        if (known.isEmpty()) {
            epochs.bump(group, RebalanceCause.requested("member " + member.memberId() + " joined"), decisionBuilder);
        } else if (!next.topicNames().equals(member.spec().topicNames())) {
            epochs.bump(
                    group,
                    RebalanceCause.requested("member " + member.memberId() + " changed its subscription"),
                    decisionBuilder);
        }
        return Outcome.done(group.member(member.memberId()).orElseThrow());
    }

    private void reconcile(
            ShareGroup group,
            ShareMember enrolled,
            ShareGroupHeartbeat heartbeat,
            ReplyToken<ShareGroupHeartbeat.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        Optional<OperationError> noStates = group.initializationError(decisionBuilder.nowMs());
        if (noStates.isPresent() && !group.hasShareState()) {
            // The member could never get a record. A group that has other partitions keeps consuming those.
            remove(
                    group,
                    enrolled.memberId(),
                    RebalanceCause.requested("member " + enrolled.memberId() + " was rejected"),
                    decisionBuilder);
            decisionBuilder.reject(
                    replyTo, Reason.GROUP_MAX_SIZE_REACHED, noStates.get().message());
            return;
        }
        if (epochs.hash(group) != group.metadataHash()) {
            epochs.bump(
                    group, RebalanceCause.requested("the metadata of the subscribed topics changed"), decisionBuilder);
        }
        states.initializeMissing(
                group, heartbeat.startsAtBeginning() ? enrolled.spec().topicNames() : List.of(), decisionBuilder);
        if (group.isTargetDue(decisionBuilder.nowMs(), timings.assignmentIntervalMs(group.groupId()))
                && !group.awaitsInitialization(decisionBuilder.nowMs(), STATE_INIT_TIMEOUT_MS)) {
            targets.compute(group, decisionBuilder);
            group.history().finish(group.groupEpoch(), group.members().size(), decisionBuilder.nowMs());
        }
        ShareMember member = group.member(enrolled.memberId()).orElseThrow();
        PartitionSet before = member.assigned();
        // Every change that invalidates the target assignment bumps the group epoch.
        boolean current = member.epoch() == group.targetEpoch() && group.targetEpoch() == group.groupEpoch();
        PartitionSet wanted = current ? before : effectiveTarget(member);
        if (member.epoch() != group.targetEpoch() || !before.equals(wanted)) {
            decisionBuilder.emit(new ShareGroupEvent.MemberTold(
                    group.groupId(), member.memberId(), group.targetEpoch(), member.epoch(), wanted));
            member = group.member(enrolled.memberId()).orElseThrow();
        }
        startSession(group, member.memberId(), decisionBuilder);
        boolean full = heartbeat.memberEpoch() == ShareGroupHeartbeat.JOIN_EPOCH
                || heartbeat.subscribedTopicNames().isPresent();
        boolean tell = full
                || !member.assigned().equals(before)
                || catalog.anyRenamed(before.byTopic().keySet());
        decisionBuilder.respond(
                replyTo,
                new ShareGroupHeartbeat.Reply(
                        member.memberId(),
                        member.epoch(),
                        nextHeartbeatMs(group, member),
                        tell ? Optional.of(TopicPartitions.of(member.assigned())) : Optional.empty()));
    }

    /** The target assignment may predate the latest subscription or a topic deletion. */
    private PartitionSet effectiveTarget(ShareMember member) {
        return member.target()
                .filter((id, partition) -> catalog.byId(id)
                        .filter(topic -> member.spec().topicNames().contains(topic.name()))
                        .isPresent());
    }

    private int nextHeartbeatMs(ShareGroup group, ShareMember member) {
        int usual = timings.heartbeatIntervalMs(group.groupId());
        boolean waits = WrappingEpoch.isAfter(group.groupEpoch(), group.targetEpoch())
                || (member.assigned().isEmpty()
                        && member.spec().topicNames().stream()
                                .anyMatch(name -> catalog.byName(name).isPresent()));
        return waits ? Math.min(usual, FAST_HEARTBEAT_MS) : usual;
    }

    private void leave(
            ShareGroup group,
            ShareGroupHeartbeat heartbeat,
            ReplyToken<ShareGroupHeartbeat.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        if (group.member(heartbeat.memberId()).isEmpty()) {
            decisionBuilder.reject(replyTo, GroupErrors.unknownMember(group.groupId(), heartbeat.memberId()));
            return;
        }
        remove(
                group,
                heartbeat.memberId(),
                RebalanceCause.requested("member " + heartbeat.memberId() + " left"),
                decisionBuilder);
        decisionBuilder.respond(
                replyTo,
                new ShareGroupHeartbeat.Reply(
                        heartbeat.memberId(), ShareGroupHeartbeat.LEAVE_EPOCH, 0, Optional.empty()));
    }

    private void remove(
            ShareGroup group, String memberId, RebalanceCause cause, DecisionBuilder<GroupEvent> decisionBuilder) {
        decisionBuilder.emit(new ShareGroupEvent.MemberToldForgotten(group.groupId(), memberId));
        decisionBuilder.emit(new ShareGroupEvent.MemberTargetForgotten(group.groupId(), memberId));
        decisionBuilder.emit(new ShareGroupEvent.MemberForgotten(group.groupId(), memberId));
        decisionBuilder.cancel(new GroupTimer.Session(group.groupId(), memberId));
        epochs.bump(group, cause, decisionBuilder);
    }

    void removeAll(ShareGroup group, RebalanceCause cause, DecisionBuilder<GroupEvent> decisionBuilder) {
        List.copyOf(group.members()).forEach(member -> remove(group, member.memberId(), cause, decisionBuilder));
    }

    private void startSession(ShareGroup group, String memberId, DecisionBuilder<GroupEvent> decisionBuilder) {
        group.markSeen(memberId, decisionBuilder.nowMs());
        decisionBuilder.schedule(
                new GroupTimer.Session(group.groupId(), memberId), timings.sessionTimeoutMs(group.groupId()));
    }

    void onSessionTimeout(ShareGroup group, String memberId, DecisionBuilder<GroupEvent> decisionBuilder) {
        if (group.member(memberId).isPresent()) {
            String silence = "member " + memberId + " sent no heartbeat for "
                    + timings.sessionTimeoutMs(group.groupId()) + " ms";
            remove(group, memberId, RebalanceCause.failure(silence), decisionBuilder);
        }
    }

    /** Restarts the timeouts of all loaded members. */
    void onLoaded(ShareGroup group, DecisionBuilder<GroupEvent> decisionBuilder) {
        group.members().forEach(member -> startSession(group, member.memberId(), decisionBuilder));
    }

    void describe(
            ShareGroupDescribe describe,
            ReplyToken<ShareGroupDescribe.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        Optional<ShareGroup> group = groups.share(describe.groupId());
        if (group.isEmpty()) {
            decisionBuilder.reject(
                    replyTo,
                    groups.byId(describe.groupId()).isEmpty()
                            ? GroupErrors.groupNotFound(describe.groupId())
                            : new OperationError(
                                    Reason.GROUP_ID_NOT_FOUND,
                                    "Group " + describe.groupId() + " is not a share group."));
            return;
        }
        ShareGroup known = group.get();
        decisionBuilder.respond(
                replyTo,
                new ShareGroupDescribe.Reply(
                        known.groupId(),
                        known.stateLabel(),
                        known.groupEpoch(),
                        known.targetEpoch(),
                        ShareTargets.ASSIGNOR_NAME,
                        known.members().stream().map(ShareGroups::describe).toList(),
                        partitions(known.initialized().values())));
    }

    private static ShareGroupDescribe.DescribedMember describe(ShareMember member) {
        return new ShareGroupDescribe.DescribedMember(
                member.memberId(),
                member.spec().rackId(),
                member.epoch(),
                member.spec().client(),
                member.spec().topicNames(),
                TopicPartitions.of(member.assigned()));
    }

    private static List<TopicPartitions> partitions(Collection<SharedTopic> topics) {
        return topics.stream()
                .filter(topic -> !topic.partitions().isEmpty())
                .map(topic -> new TopicPartitions(topic.topicId(), topic.partitions()))
                .toList();
    }
}
