package io.millrace.coordinator.group;

import io.millrace.common.Refusal;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.Turn;
import io.millrace.coordinator.group.command.StreamsGroupDescribe;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.migration.Groups;
import io.millrace.coordinator.group.migration.ProtocolConversion;
import io.millrace.coordinator.group.shared.GroupRefusals;
import io.millrace.coordinator.group.shared.GroupTimer;
import io.millrace.coordinator.group.shared.TopicCatalog;
import io.millrace.coordinator.group.streams.StreamsDescriptions;
import io.millrace.coordinator.group.streams.StreamsGroup;
import io.millrace.coordinator.group.streams.StreamsHeartbeats;
import io.millrace.coordinator.group.streams.StreamsValidation;
import java.util.Optional;

/** Dispatches each request and timer to its streams group. Owned by its coordinator. */
final class StreamsGroups {
    private final Groups groups;
    private final TopicCatalog catalog;
    private final ProtocolConversion conversion;
    private final StreamsHeartbeats heartbeats;

    StreamsGroups(Groups groups, TopicCatalog catalog, ProtocolConversion conversion, StreamsHeartbeats heartbeats) {
        this.groups = groups;
        this.catalog = catalog;
        this.conversion = conversion;
        this.heartbeats = heartbeats;
    }

    void heartbeat(
            StreamsGroupHeartbeat heartbeat, ReplyToken<StreamsGroupHeartbeat.Reply> replyTo, Turn<GroupEvent> turn) {
        String groupId = heartbeat.groupId();
        boolean joins = heartbeat.memberEpoch() == StreamsGroupHeartbeat.JOINS;
        Optional<Refusal> refusal = StreamsValidation.refusalOf(heartbeat)
                .or(() -> joins ? conversion.toStreams(groupId, turn) : absence(groupId));
        if (refusal.isPresent()) {
            turn.refuse(replyTo, refusal.get());
            return;
        }
        StreamsGroup group = groups.streamsToJoin(groupId);
        if (heartbeat.memberEpoch() < 0) {
            heartbeats.leave(group, heartbeat, replyTo, turn);
        } else {
            heartbeats.heartbeat(group, heartbeat, replyTo, turn);
            groups.dropUnused(group);
        }
    }

    private Optional<Refusal> absence(String groupId) {
        return groups.streams(groupId).isPresent()
                ? Optional.empty()
                : Optional.of(groups.byId(groupId)
                        .map(StreamsGroup::otherType)
                        .orElseGet(() -> GroupRefusals.noGroup(groupId)));
    }

    void describe(
            StreamsGroupDescribe describe, ReplyToken<StreamsGroupDescribe.Reply> replyTo, Turn<GroupEvent> turn) {
        absence(describe.groupId())
                .ifPresentOrElse(
                        refusal -> turn.refuse(replyTo, refusal),
                        () -> turn.answer(
                                replyTo,
                                StreamsDescriptions.of(
                                        groups.streams(describe.groupId()).orElseThrow(), catalog)));
    }

    void onSessionOver(GroupTimer.Session session, Turn<GroupEvent> turn) {
        groups.streams(session.groupId())
                .ifPresent(group -> heartbeats.sessions().onSessionOver(group, session.memberId(), turn));
    }

    void onRevocationOver(GroupTimer.Revocation revocation, Turn<GroupEvent> turn) {
        groups.streams(revocation.groupId())
                .ifPresent(group -> heartbeats.sessions().onRevocationOver(group, revocation.memberId(), turn));
    }

    void loaded(StreamsGroup group, Turn<GroupEvent> turn) {
        heartbeats.sessions().loaded(group, turn);
    }
}
