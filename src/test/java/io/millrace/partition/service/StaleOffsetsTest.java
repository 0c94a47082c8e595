package io.millrace.partition.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TimestampOffset;
import io.millrace.partition.service.OffsetService.OffsetQuery;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.testkit.ReplicatedNode;
import io.millrace.testkit.ReplicatedNodes;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StaleOffsetsTest {
    private static final Optional<OperationError> PAUSED = Optional.of(new OperationError(Reason.SEPARATED, "paused"));
    private static final OffsetQuery LATEST = new OffsetQuery.Latest(FetchIsolation.HIGH_WATERMARK);

    @Test
    void aLeaderThatMayBeReplacedReturnsOnlyItsStartOffset(@TempDir Path dir) throws IOException {
        try (ReplicatedNodes nodes = new ReplicatedNodes(dir, 3, 1, Map.of(), Map.of())) {
            nodes.node(1).separated(PAUSED);

            List<Future<Outcome<TimestampOffset>>> ends = Stream.of(
                            LATEST,
                            new OffsetQuery.Latest(FetchIsolation.LOG_END),
                            new OffsetQuery.MaxTimestamp(FetchIsolation.HIGH_WATERMARK),
                            new OffsetQuery.AtTimestamp(0, FetchIsolation.LAST_STABLE_OFFSET))
                    .map(query -> find(nodes, query))
                    .toList();

            assertThat(ends).allSatisfy(end -> assertThat(end.await().error()).isEqualTo(PAUSED.orElseThrow()));
            assertThat(find(nodes, new OffsetQuery.Earliest())
                            .await()
                            .orElseThrow()
                            .offset())
                    .isZero();
            nodes.node(1).separated(Optional.empty());
            assertThat(find(nodes, LATEST).await().orElseThrow().offset()).isZero();
        }
    }

    @Test
    void aSoleReplicaCannotBeReplaced(@TempDir Path dir) throws IOException {
        try (ReplicatedNodes nodes = new ReplicatedNodes(dir, 1, 1, Map.of(), Map.of())) {
            nodes.node(1).separated(PAUSED);

            assertThat(find(nodes, LATEST).await().orElseThrow().offset()).isZero();
        }
    }

    private static Future<Outcome<TimestampOffset>> find(ReplicatedNodes nodes, OffsetQuery query) {
        ReplicatedNode node = nodes.node(1);
        return new HostedOffsetService(
                        node.vertx,
                        node.directory(),
                        node.cluster(),
                        new BlockingPool(node.vertx, "reads", 1),
                        Optional.empty(),
                        (hosted, offset) -> Future.succeededFuture(Outcome.done(true)))
                .find(new PartitionRef(nodes.topicId, "", 0, -1), query);
    }
}
