package io.millrace.kafka.api.group;

import static io.millrace.security.access.Operation.DELETE;
import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.Operation.READ;
import static io.millrace.security.access.Operation.WRITE;
import static io.millrace.security.access.ResourceKind.GROUP;
import static io.millrace.security.access.ResourceKind.TOPIC;
import static io.millrace.security.access.ResourceKind.TRANSACTIONAL_ID;

import io.millrace.coordinator.group.service.GroupService;
import io.millrace.coordinator.runtime.CoordinatorLookup;
import io.millrace.kafka.api.ApiTable;
import io.millrace.kafka.api.RequiredPermission;
import io.millrace.metadata.ClusterView;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Registers the APIs for consumer groups and their offsets. */
public final class GroupApis {
    private GroupApis() {}

    public static void addTo(
            ApiTable.Builder apis, CoordinatorLookup coordinators, GroupService groups, ClusterView cluster) {
        apis.add(ApiKeys.FIND_COORDINATOR, 0, 6, RequiredPermission.none(), new FindCoordinatorHandler(coordinators))
                .add(
                        ApiKeys.JOIN_GROUP,
                        0,
                        9,
                        RequiredPermission.on(READ, GROUP, JoinGroupRequestData::groupId),
                        new JoinGroupHandler(groups))
                .add(
                        ApiKeys.SYNC_GROUP,
                        0,
                        5,
                        RequiredPermission.on(READ, GROUP, SyncGroupRequestData::groupId),
                        new SyncGroupHandler(groups))
                .add(
                        ApiKeys.HEARTBEAT,
                        0,
                        4,
                        RequiredPermission.on(READ, GROUP, HeartbeatRequestData::groupId),
                        new HeartbeatHandler(groups))
                .add(
                        ApiKeys.LEAVE_GROUP,
                        0,
                        5,
                        RequiredPermission.on(READ, GROUP, LeaveGroupRequestData::groupId),
                        new LeaveGroupHandler(groups))
                .add(
                        ApiKeys.OFFSET_COMMIT,
                        2,
                        10,
                        RequiredPermission.on(READ, GROUP, OffsetCommitRequestData::groupId),
                        new OffsetCommitHandler(groups, cluster))
                .add(
                        ApiKeys.TXN_OFFSET_COMMIT,
                        0,
                        6,
                        RequiredPermission.on(WRITE, TRANSACTIONAL_ID, TxnOffsetCommitRequestData::transactionalId)
                                .and(RequiredPermission.on(READ, GROUP, TxnOffsetCommitRequestData::groupId)),
                        new TxnOffsetCommitHandler(groups, cluster))
                .add(ApiKeys.OFFSET_FETCH, 1, 10, RequiredPermission.none(), new OffsetFetchHandler(groups, cluster))
                .add(
                        ApiKeys.OFFSET_DELETE,
                        0,
                        0,
                        RequiredPermission.on(DELETE, GROUP, OffsetDeleteRequestData::groupId),
                        new OffsetDeleteHandler(groups, cluster))
                .add(ApiKeys.DESCRIBE_GROUPS, 0, 6, RequiredPermission.none(), new DescribeGroupsHandler(groups))
                .add(ApiKeys.LIST_GROUPS, 0, 5, RequiredPermission.none(), new ListGroupsHandler(groups))
                .add(ApiKeys.DELETE_GROUPS, 0, 3, RequiredPermission.none(), new DeleteGroupsHandler(groups))
                .add(
                        ApiKeys.CONSUMER_GROUP_HEARTBEAT,
                        0,
                        1,
                        RequiredPermission.on(READ, GROUP, ConsumerGroupHeartbeatRequestData::groupId)
                                .and(RequiredPermission.onEach(
                                        DESCRIBE, TOPIC, ConsumerGroupHeartbeatRequestData::subscribedTopicNames)),
                        new ConsumerGroupHeartbeatHandler(groups, cluster))
                .add(
                        ApiKeys.CONSUMER_GROUP_DESCRIBE,
                        0,
                        1,
                        RequiredPermission.none(),
                        new ConsumerGroupDescribeHandler(groups, cluster));
    }
}
