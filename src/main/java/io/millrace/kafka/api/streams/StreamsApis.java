package io.millrace.kafka.api.streams;

import static io.millrace.security.access.Operation.READ;
import static io.millrace.security.access.ResourceKind.GROUP;

import io.millrace.coordinator.group.service.GroupService;
import io.millrace.kafka.api.ApiTable;
import io.millrace.kafka.api.RequiredPermission;
import io.millrace.metadata.service.TopicService;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Registers the streams group APIs. Topologies are known only from what members report, so the API for full topology
 * descriptions (key 93) is not served; Kafka requests those only if a plugin stores them.
 */
public final class StreamsApis {
    private StreamsApis() {}

    /** Adds the streams group handlers. */
    public static void addTo(ApiTable.Builder apis, GroupService groups, TopicService topics) {
        apis.add(
                        ApiKeys.STREAMS_GROUP_HEARTBEAT,
                        0,
                        1,
                        RequiredPermission.on(READ, GROUP, StreamsGroupHeartbeatRequestData::groupId),
                        new StreamsGroupHeartbeatHandler(groups, new ApplicationTopics(topics)))
                .add(
                        ApiKeys.STREAMS_GROUP_DESCRIBE,
                        0,
                        1,
                        RequiredPermission.none(),
                        new StreamsGroupDescribeHandler(groups));
    }
}
