package io.millrace.kafka.api.audit;

import static io.millrace.kafka.api.audit.TopicAuditExtractors.firstError;
import static io.millrace.security.access.Operation.DELETE;
import static io.millrace.security.access.Operation.READ;
import static io.millrace.security.access.ResourceKind.GROUP;
import static io.millrace.security.audit.AuditKind.CONSUME;
import static io.millrace.security.audit.AuditKind.MANAGEMENT;

import io.millrace.security.access.Operation;
import io.millrace.security.audit.Activity;
import io.millrace.security.audit.AuditedApi;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Extracts audit events for groups and committed offsets. Routine member requests are recorded only when denied.
 * Stateless.
 */
final class GroupAuditExtractors {
    private static final AuditedApi DELETE_GROUP =
            new AuditedApi(MANAGEMENT, Activity.DELETED, ApiKeys.DELETE_GROUPS.name, DELETE, GROUP);
    private static final AuditedApi COMMIT =
            new AuditedApi(CONSUME, Activity.READ, ApiKeys.OFFSET_COMMIT.name, READ, GROUP);
    /** Offset commits from non-members: {@code kafka-consumer-groups.sh --reset-offsets} and standalone consumers. */
    private static final AuditedApi RESET_OFFSETS =
            new AuditedApi(MANAGEMENT, Activity.UPDATED, ApiKeys.OFFSET_COMMIT.name, READ, GROUP);

    private GroupAuditExtractors() {}

    static void addTo(RequestAudit audit) {
        audit.add(ApiKeys.DELETE_GROUPS, MANAGEMENT, GroupAuditExtractors::deleteGroups);
        audit.add(ApiKeys.OFFSET_COMMIT, Set.of(CONSUME, MANAGEMENT), GroupAuditExtractors::commit);
        addChange(
                audit,
                ApiKeys.OFFSET_DELETE,
                DELETE,
                OffsetDeleteRequestData::groupId,
                (OffsetDeleteResponseData answer) -> answer.errorCode() != 0
                        ? answer.errorCode()
                        : firstError(
                                answer.topics(),
                                topic -> firstError(topic.partitions(), partition -> partition.errorCode())));
        addChange(
                audit,
                ApiKeys.ALTER_SHARE_GROUP_OFFSETS,
                READ,
                AlterShareGroupOffsetsRequestData::groupId,
                (AlterShareGroupOffsetsResponseData answer) -> answer.errorCode() != 0
                        ? answer.errorCode()
                        : firstError(
                                answer.responses(),
                                topic -> firstError(topic.partitions(), partition -> partition.errorCode())));
        addChange(
                audit,
                ApiKeys.DELETE_SHARE_GROUP_OFFSETS,
                DELETE,
                DeleteShareGroupOffsetsRequestData::groupId,
                (DeleteShareGroupOffsetsResponseData answer) -> answer.errorCode() != 0
                        ? answer.errorCode()
                        : firstError(answer.responses(), topic -> topic.errorCode()));
        addMembers(audit);
    }

    private static void addMembers(RequestAudit audit) {
        addMember(audit, ApiKeys.JOIN_GROUP, JoinGroupRequestData::groupId, JoinGroupResponseData::errorCode);
        addMember(audit, ApiKeys.SYNC_GROUP, SyncGroupRequestData::groupId, SyncGroupResponseData::errorCode);
        addMember(audit, ApiKeys.HEARTBEAT, HeartbeatRequestData::groupId, HeartbeatResponseData::errorCode);
        addMember(audit, ApiKeys.LEAVE_GROUP, LeaveGroupRequestData::groupId, LeaveGroupResponseData::errorCode);
        addMember(
                audit,
                ApiKeys.CONSUMER_GROUP_HEARTBEAT,
                ConsumerGroupHeartbeatRequestData::groupId,
                ConsumerGroupHeartbeatResponseData::errorCode);
        addMember(
                audit,
                ApiKeys.SHARE_GROUP_HEARTBEAT,
                ShareGroupHeartbeatRequestData::groupId,
                ShareGroupHeartbeatResponseData::errorCode);
        addMember(
                audit,
                ApiKeys.STREAMS_GROUP_HEARTBEAT,
                StreamsGroupHeartbeatRequestData::groupId,
                StreamsGroupHeartbeatResponseData::errorCode);
        addMember(audit, ApiKeys.SHARE_FETCH, ShareFetchRequestData::groupId, ShareFetchResponseData::errorCode);
        addMember(
                audit,
                ApiKeys.SHARE_ACKNOWLEDGE,
                ShareAcknowledgeRequestData::groupId,
                ShareAcknowledgeResponseData::errorCode);
        addMember(
                audit,
                ApiKeys.TXN_OFFSET_COMMIT,
                TxnOffsetCommitRequestData::groupId,
                (TxnOffsetCommitResponseData answer) -> firstError(
                        answer.topics(), topic -> firstError(topic.partitions(), partition -> partition.errorCode())));
    }

    private static <Q extends ApiMessage, R extends ApiMessage> void addChange(
            RequestAudit audit, ApiKeys key, Operation right, Function<Q, String> group, ToIntFunction<R> errorCode) {
        Activity activity = right == DELETE ? Activity.DELETED : Activity.UPDATED;
        AuditedApi api = new AuditedApi(MANAGEMENT, activity, key.name, right, GROUP);
        AuditExtractor<Q, R> auditExtractor = (request, answer, requestAuditRecorder) ->
                requestAuditRecorder.add(api, group.apply(request), (short) errorCode.applyAsInt(answer));
        audit.add(key, MANAGEMENT, auditExtractor);
    }

    private static <Q extends ApiMessage, R extends ApiMessage> void addMember(
            RequestAudit audit, ApiKeys key, Function<Q, String> group, ToIntFunction<R> errorCode) {
        AuditedApi api = new AuditedApi(CONSUME, Activity.READ, key.name, READ, GROUP);
        AuditExtractor<Q, R> auditExtractor = (request, answer, requestAuditRecorder) ->
                requestAuditRecorder.addIfDenied(api, group.apply(request), (short) errorCode.applyAsInt(answer));
        audit.add(key, CONSUME, auditExtractor);
    }

    private static void deleteGroups(
            DeleteGroupsRequestData request,
            DeleteGroupsResponseData answer,
            RequestAuditRecorder requestAuditRecorder) {
        answer.results().forEach(group -> requestAuditRecorder.add(DELETE_GROUP, group.groupId(), group.errorCode()));
    }

    private static void commit(
            OffsetCommitRequestData request,
            OffsetCommitResponseData answer,
            RequestAuditRecorder requestAuditRecorder) {
        boolean byMember = !request.memberId().isEmpty() || request.generationIdOrMemberEpoch() >= 0;
        short errorCode = firstError(
                answer.topics(), topic -> firstError(topic.partitions(), partition -> partition.errorCode()));
        if (byMember) {
            requestAuditRecorder.add(COMMIT, request.groupId(), errorCode);
        } else {
            String topics = request.topics().stream()
                    .map(OffsetCommitRequestData.OffsetCommitRequestTopic::name)
                    .collect(Collectors.joining(", "));
            requestAuditRecorder.add(RESET_OFFSETS, request.groupId(), errorCode, topics);
        }
    }
}
