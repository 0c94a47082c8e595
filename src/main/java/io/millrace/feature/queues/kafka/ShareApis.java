package io.millrace.feature.queues.kafka;

import static io.millrace.security.access.Operation.DELETE;
import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.Operation.READ;
import static io.millrace.security.access.ResourceKind.GROUP;
import static io.millrace.security.access.ResourceKind.TOPIC;

import io.millrace.coordinator.group.service.GroupService;
import io.millrace.feature.queues.partition.ShareService;
import io.millrace.feature.queues.state.ShareOffsets;
import io.millrace.kafka.api.ApiTable;
import io.millrace.kafka.api.RequiredPermission;
import io.millrace.metadata.ClusterView;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/** Registers the share group APIs, except Kafka's inter-broker ones (keys 83-87). */
public final class ShareApis {
    private ShareApis() {}

    /**
     * Adds the share group handlers.
     *
     * @param maxBytes the maximum size of one response
     */
    public static void addTo(
            ApiTable.Builder apis,
            GroupService groups,
            ShareService shares,
            ShareOffsets offsets,
            ClusterView cluster,
            int maxBytes) {
        apis.add(
                        ApiKeys.SHARE_GROUP_HEARTBEAT,
                        1,
                        1,
                        RequiredPermission.on(READ, GROUP, ShareGroupHeartbeatRequestData::groupId)
                                .and(RequiredPermission.onEach(
                                        DESCRIBE, TOPIC, ShareGroupHeartbeatRequestData::subscribedTopicNames)),
                        new ShareGroupHeartbeatHandler(groups, cluster))
                .add(
                        ApiKeys.SHARE_GROUP_DESCRIBE,
                        1,
                        1,
                        RequiredPermission.none(),
                        new ShareGroupDescribeHandler(groups, cluster))
                .add(
                        ApiKeys.SHARE_FETCH,
                        1,
                        2,
                        ofGroup(ShareFetchRequestData::groupId),
                        new ShareFetchHandler(shares, cluster, maxBytes))
                .add(
                        ApiKeys.SHARE_ACKNOWLEDGE,
                        1,
                        2,
                        ofGroup(ShareAcknowledgeRequestData::groupId),
                        new ShareAcknowledgeHandler(shares, cluster))
                .add(
                        ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS,
                        0,
                        1,
                        RequiredPermission.none(),
                        new DescribeShareGroupOffsetsHandler(offsets, cluster))
                .add(
                        ApiKeys.ALTER_SHARE_GROUP_OFFSETS,
                        0,
                        0,
                        RequiredPermission.on(READ, GROUP, AlterShareGroupOffsetsRequestData::groupId),
                        new AlterShareGroupOffsetsHandler(offsets, cluster))
                .add(
                        ApiKeys.DELETE_SHARE_GROUP_OFFSETS,
                        0,
                        0,
                        RequiredPermission.on(DELETE, GROUP, DeleteShareGroupOffsetsRequestData::groupId),
                        new DeleteShareGroupOffsetsHandler(offsets, cluster));
    }

    /**
     * Authorizes only the group; the handler rejects a missing group ID. Topics are authorized where the partitions are
     * served, because a session holds more topics than its requests name.
     */
    private static <Q extends ApiMessage> RequiredPermission<Q> ofGroup(Function<Q, @Nullable String> groupId) {
        return (context, request) -> {
            String group = groupId.apply(request);
            return group == null ? Optional.empty() : context.authorizationError(READ, GROUP, group);
        };
    }
}
