package io.millrace.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cluster.isrmap.BrokerStatus;
import io.millrace.cluster.isrmap.IsrMap;
import io.millrace.cluster.isrmap.IsrMapReader;
import io.millrace.cluster.isrmap.IsrMapWriter;
import io.millrace.cluster.isrmap.ReplicaReport;
import io.millrace.cluster.isrmap.ReplicaReport.Follower;
import io.millrace.common.TopicId;
import io.millrace.testkit.Await;
import io.millrace.testkit.FakeCluster;
import io.millrace.testkit.FakeSharedMap;
import io.millrace.testkit.GatedDisk;
import io.millrace.testkit.HostedNode;
import io.millrace.testkit.ManualClock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplicaSamplerTest {
    private final FakeSharedMap map = new FakeSharedMap();
    private final ManualClock clock = new ManualClock(0);
    private final HostedNode node;
    private final IsrMapReader reader;
    private final IsrMapWriter writer;
    private final ReplicaSampler sampler;

    ReplicaSamplerTest(@TempDir Path dir) throws IOException {
        FakeCluster cluster = new FakeCluster();
        UUID incarnation = UUID.randomUUID();
        cluster.join(1, incarnation);
        node = new HostedNode(dir, 1, new GatedDisk());
        reader = new IsrMapReader(map, cluster, clock);
        writer = new IsrMapWriter(map, 1, incarnation);
        sampler = new ReplicaSampler(node.directory, node.logs.configuredDirectories(), writer);
        report();
    }

    @AfterEach
    void stop() throws IOException {
        node.close();
    }

    @Test
    void publishesOnlyTheShardWithTrafficUntilItsRateIsZeroAgain() {
        TopicId topic = node.createTopic("orders", ReplicaSampler.REPLICAS_PER_SHARD + 1, Map.of());
        assertThat(report()).as("two shards and the heartbeat").isEqualTo(3);
        assertThat(report()).isOne();

        node.appended(topic, 3);
        Await.until(
                "the append is visible",
                () -> node.directory
                                .find(topic, 3)
                                .orElseThrow()
                                .snapshot()
                                .highWatermark()
                                .offset()
                        > 0);

        assertThat(report()).isEqualTo(2);
        assertThat(reader.withTraffic(1).orElseThrow().replicas())
                .singleElement()
                .satisfies(replica -> {
                    assertThat(replica.id().partition()).isEqualTo(3);
                    assertThat(replica.sizeBytes())
                            .isPositive()
                            .isEqualTo(replica.totals().bytesIn());
                    assertThat(replica.rates().bytesIn()).isEqualTo(Math.round(replica.sizeBytes() / 5.0));
                });
        assertThat(report()).isEqualTo(2);
        assertThat(reader.withTraffic(1).orElseThrow().replicas()).isEmpty();
        for (int sample = 0; sample < ReplicaSampler.SAMPLES_PER_REFRESH; sample++) {
            assertThat(report()).isOne();
        }
    }

    @Test
    void reportsTheLagOfAFollowerThatDoesNotFetch() {
        TopicId topic = node.createTopicWithoutFollower("orders", Map.of());

        HostedNode.await(node.append(topic, 0, 1, 30_000));

        Await.untilAsserted("the lag is reported", () -> {
            report();
            ReplicaReport leader = reader.report(1).orElseThrow().replicas().get(0);
            assertThat(leader.offsets().logEnd()).isPositive();
            assertThat(leader.leadership().orElseThrow().followers())
                    .extracting(Follower::lag)
                    .containsExactly(leader.offsets().logEnd());
        });
    }

    @Test
    void dropsTheReplicasOfADeletedTopic() {
        node.createTopic("orders", 2, Map.of());
        TopicId kept = node.createTopic("clicks", 1, Map.of());
        report();

        node.deleteTopic("orders");
        report();

        assertThat(reader.report(1).orElseThrow().replicas())
                .extracting(replica -> replica.id().topicId())
                .containsExactly(kept);
        assertThat(sampler.replicasIn(0)).isOne();
    }

    /** Publishes the next report and returns the number of entries that it wrote. */
    private long report() {
        clock.advanceMs(IsrMap.INTERVAL_MS);
        sampler.sample(node.publishedImage(), clock.nowNanos());
        writer.publish(new BrokerStatus(0, List.of(), List.of()));
        reader.poll();
        return map.takePuts();
    }
}
