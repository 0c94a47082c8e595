package io.millrace.crowd;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.memory.HeapUse;
import io.millrace.testkit.Clients;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;

/** Members of the consumer protocol (KIP-848) that subscribe to many topics and join once, in groups of 200. */
final class GroupMembers implements Crowd {
    private static final int GROUP_SIZE = 200;
    private static final List<String> TOPICS =
            IntStream.range(0, 100).mapToObj(index -> "subscribed-" + index).toList();

    private final int members;
    private final int floor;
    private final Admissions admissions = new Admissions(HeapUse.GROUPS);

    GroupMembers(int members, int floor) {
        this.members = members;
        this.floor = floor;
    }

    /** Members stay for the whole run without heartbeats. */
    @Override
    public Map<String, String> settings() {
        return Map.of(
                "group.consumer.session.timeout.ms", "3600000", "group.consumer.max.session.timeout.ms", "3600000");
    }

    @Override
    public String run(CrowdCluster cluster) throws Exception {
        cluster.createTopics(TOPICS, 2);
        CrowdClient.forEach(cluster, members, admissions::isAtBound, (client, index) -> {
            var request = new ConsumerGroupHeartbeatRequestData()
                    .setGroupId(groupId(index))
                    .setMemberId(memberId(index))
                    .setRebalanceTimeoutMs(3_600_000)
                    .setSubscribedTopicNames(TOPICS)
                    .setTopicPartitions(List.of());
            var response = client.callCoordinator(
                    CoordinatorType.GROUP,
                    groupId(index),
                    1,
                    request,
                    ConsumerGroupHeartbeatResponseData.class,
                    ConsumerGroupHeartbeatResponseData::errorCode);
            admissions.record(index, response.errorCode(), response.errorMessage());
        });
        return admissions.summary(floor, "members subscribed to 100 topics");
    }

    @Override
    public void verify(CrowdCluster cluster) throws Exception {
        try (Admin admin = Clients.admin(cluster.bootstrap())) {
            for (int first = 0; first < members; first += GROUP_SIZE) {
                List<String> expected = IntStream.range(first, first + GROUP_SIZE)
                        .filter(admissions::isAccepted)
                        .mapToObj(GroupMembers::memberId)
                        .toList();
                if (!expected.isEmpty()) {
                    assertThat(admin.describeConsumerGroups(List.of(groupId(first)))
                                    .all()
                                    .get()
                                    .values())
                            .flatMap(ConsumerGroupDescription::members)
                            .extracting(MemberDescription::consumerId)
                            .containsExactlyInAnyOrderElementsOf(expected);
                }
            }
        }
    }

    private static String groupId(int index) {
        return "members-" + index / GROUP_SIZE;
    }

    private static String memberId(int index) {
        return new Uuid(1, index).toString();
    }
}
