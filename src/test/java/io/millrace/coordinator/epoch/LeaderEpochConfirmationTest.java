package io.millrace.coordinator.epoch;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cluster.rpc.EventBusPeerCalls;
import io.millrace.common.OperationError;
import io.millrace.common.SystemClock;
import io.millrace.metadata.ChangeKind;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.runtime.MetadataCommands;
import io.millrace.testkit.Await;
import io.millrace.testkit.ReplicatedNode;
import io.millrace.testkit.ReplicatedNodes;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Node 1 leads in epoch 0; a node that is not said to answer is silent. */
class LeaderEpochConfirmationTest {
    private int level = ChangeKind.HIGHEST;

    @Test
    void theWordOfAllFollowersIsEnough(@TempDir Path dir) throws IOException {
        try (ReplicatedNodes nodes = three(dir)) {
            answer(nodes, 2);
            answer(nodes, 3);
            nodes.cutOff(1); // From the metadata.

            Await.until("both follow", () -> doubt(nodes).isEmpty());
        }
    }

    @Test
    void theMetadataSpeaksForASilentFollowerThatNoWriteTakesOutOfTheInSyncSet(@TempDir Path dir) throws IOException {
        try (ReplicatedNodes nodes = three(dir)) {
            answer(nodes, 2);

            assertThat(doubt(nodes)).isEmpty();
        }
    }

    @Test
    void aLeaderThatHearsNeitherIsNotSure(@TempDir Path dir) throws IOException {
        try (ReplicatedNodes nodes = three(dir)) {
            answer(nodes, 2);
            nodes.cutOff(1);

            assertThat(doubt(nodes).orElseThrow().message()).contains("there is no majority");
        }
    }

    @Test
    void followersOfAnotherLeaderConfirmNothing(@TempDir Path dir) throws IOException {
        try (ReplicatedNodes nodes = three(dir)) {
            answer(nodes, 2);
            answer(nodes, 3);
            nodes.cutOff(1);
            nodes.elect(0, 2);
            Await.until(
                    "node 2 leads",
                    () -> nodes.node(2)
                            .partition(nodes.topicId, 0)
                            .snapshot()
                            .clientError()
                            .isEmpty());

            assertThat(doubt(nodes)).isPresent();
            assertThat(doubt(nodes, nodes.metadata(3)).orElseThrow().message()).isEqualTo("leader epoch 0 has ended");
        }
    }

    @Test
    void olderNodesAreNotAskedButAMinorityKnowsBetterThanToAnswer(@TempDir Path dir) throws IOException {
        level = ChangeKind.SOFT_DELETED_TOPIC.number();
        try (ReplicatedNodes nodes = three(dir)) {
            nodes.cutOff(1);
            assertThat(doubt(nodes)).isEmpty();

            Optional<OperationError> alone =
                    Optional.of(new OperationError(OperationError.Reason.SEPARATED, "this node sees 1 of 3 nodes"));
            nodes.node(1).separated(alone);
            assertThat(doubt(nodes)).isEqualTo(alone);
        }
    }

    private static ReplicatedNodes three(Path dir) throws IOException {
        return new ReplicatedNodes(dir, 3, 1, Map.of(), Map.of());
    }

    private void answer(ReplicatedNodes nodes, int nodeId) {
        checkOf(nodes.node(nodeId), nodes.metadata(nodeId)).serve().await();
    }

    private Optional<OperationError> doubt(ReplicatedNodes nodes) {
        return doubt(nodes, nodes.metadata(1));
    }

    private Optional<OperationError> doubt(ReplicatedNodes nodes, MetadataCommands metadata) {
        ReplicatedNode leader = nodes.node(1);
        Context caller = nodes.vertx.getOrCreateContext();
        long deadlineNanos = System.nanoTime() + Await.PATIENCE.toNanos();
        Promise<Optional<OperationError>> doubt = Promise.promise();
        caller.runOnContext(ignored -> checkOf(leader, metadata)
                .verify(caller, leader.partition(nodes.topicId, 0), 0, deadlineNanos)
                .onComplete(doubt));
        return doubt.future().await();
    }

    private LeaderEpochConfirmation checkOf(ReplicatedNode node, MetadataCommands metadata) {
        ClusterView cluster = new ClusterView() {
            @Override
            public ClusterImage image() {
                return node.cluster().image();
            }

            @Override
            public int controllerEpoch() {
                return 1;
            }

            @Override
            public int featureLevel() {
                return level;
            }
        };
        return new LeaderEpochConfirmation(
                SystemClock.INSTANCE, cluster, metadata, node.directory(), new EventBusPeerCalls(node.vertx, node.id));
    }
}
