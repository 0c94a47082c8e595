package io.millrace.partition.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cluster.rpc.EventBusPeerCalls;
import io.millrace.common.EpochEnd;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.SystemClock;
import io.millrace.common.TimestampOffset;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.service.LogViews;
import io.millrace.metadata.ClusterImage;
import io.millrace.partition.leadership.LeaderEpochConfirmation;
import io.millrace.partition.leadership.LeadershipCheck;
import io.millrace.partition.service.FetchCommand.PartitionRead;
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
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Broker 1 leads in epoch 0 and has one committed record. */
class ReplacedLeaderTest {
    private static final Outcome<ClusterImage> NO_QUORUM = Outcome.refused(Reason.SEPARATED, "no quorum");
    private static final OffsetQuery LATEST = new OffsetQuery.Latest(FetchIsolation.HIGH_WATERMARK);
    private static final List<OffsetQuery> QUERIES = List.of(
            LATEST,
            new OffsetQuery.Latest(FetchIsolation.LOG_END),
            new OffsetQuery.MaxTimestamp(FetchIsolation.HIGH_WATERMARK),
            new OffsetQuery.AtTimestamp(Long.MAX_VALUE, FetchIsolation.LAST_STABLE_OFFSET),
            new OffsetQuery.Earliest(),
            new OffsetQuery.EarliestLocal(),
            new OffsetQuery.LatestTiered(),
            new OffsetQuery.EarliestPendingUpload());
    private static final int NO_EPOCH = -1;

    private final AtomicInteger quorumReads = new AtomicInteger();
    private ReplicatedNodes nodes;
    private Supplier<Outcome<ClusterImage>> currentImage = () -> NO_QUORUM;

    @BeforeEach
    void start(@TempDir Path dir) throws IOException {
        start(dir.resolve("three"), 3);
    }

    private void start(Path dir, int brokers) throws IOException {
        nodes = new ReplicatedNodes(dir, brokers, 1, Map.of(), Map.of());
        currentImage = () -> Outcome.done(nodes.node(brokers).cluster().image());
        nodes.append(1, 0, 10, -1, 60_000).await().orElseThrow();
        nodes.awaitCommitted(0, 1);
    }

    @AfterEach
    void stop() throws IOException {
        nodes.close();
    }

    @Test
    void aConfirmedLeaderAnswers() {
        assertThat(find(LATEST).orElseThrow().offset()).isEqualTo(1);
        assertThat(endOfEpoch(0).orElseThrow()).isEqualTo(new EpochEnd(0, 1));
        assertThat(endOffsetsForLag()).containsValue(1L);
        assertThat(fetch(1, 2, NO_EPOCH).error().reason()).isEqualTo(Reason.OFFSET_OUT_OF_RANGE);
        assertThat(fetch(1, 2, 0).orElseThrow().divergingEpoch()).contains(new EpochEnd(0, 1));
    }

    @Test
    void aLeaderThatDoesNotKnowOfItsSuccessorMovesNoConsumer() {
        nodes.cutOff(1);
        nodes.elect(0, 2);

        assertOnlyErrors(Reason.NOT_LEADER);
    }

    @Test
    void aLeaderWithoutAQuorumMovesNoConsumer() {
        currentImage = () -> NO_QUORUM;

        assertOnlyErrors(Reason.SEPARATED);
    }

    private void assertOnlyErrors(Reason expected) {
        assertThat(QUERIES)
                .allSatisfy(query -> assertThat(find(query).error().reason()).isEqualTo(expected));
        assertThat(List.of(endOfEpoch(0), endOfEpoch(1), fetch(1, 2, NO_EPOCH), fetch(1, 2, 0), fetch(1, 2, 1)))
                .extracting(Outcome::error)
                .extracting(OperationError::reason)
                .containsOnly(expected);
        assertThat(endOffsetsForLag()).isEmpty();
    }

    @Test
    void aFetchWithRecordsOrAtTheLogEndNeedsNoConfirmation() {
        FetchedPartition first = fetch(1, 0, NO_EPOCH).orElseThrow();
        FetchedPartition atEnd = fetch(1, 1, 0).orElseThrow();

        assertThat(first.records().sizeBytes()).isPositive();
        first.records().close();
        assertThat(atEnd.highWatermark()).isEqualTo(1);
        assertThat(quorumReads).hasValue(0);
    }

    @Test
    void aSoleReplicaNeedsNoConfirmation(@TempDir Path dir) throws IOException {
        nodes.close();
        start(dir.resolve("one"), 1);

        assertThat(find(LATEST).orElseThrow().offset()).isEqualTo(1);
        assertThat(fetch(1, 2, NO_EPOCH).error().reason()).isEqualTo(Reason.OFFSET_OUT_OF_RANGE);
        assertThat(quorumReads).hasValue(0);
    }

    @Test
    void theLastRunningBrokerReturnsOnlyStartOffsetsWhileOtherReplicasAreEligible() {
        currentImage = () -> NO_QUORUM;

        nodes.node(1).becomeLastRunningBroker();

        assertThat(find(new OffsetQuery.Earliest()).orElseThrow().offset()).isZero();
        assertThat(find(LATEST).error().reason()).isEqualTo(Reason.SEPARATED);
    }

    @Test
    void theLastEligibleReplicaNeedsNoQuorumWhileTheMajorityIsStopped(@TempDir Path dir) throws IOException {
        nodes.close();
        start(dir.resolve("one"), 1);
        nodes.addReplica(0, 2);
        currentImage = () -> NO_QUORUM;
        assertThat(find(LATEST).error().reason()).isEqualTo(Reason.SEPARATED);

        nodes.node(1).becomeLastRunningBroker();

        assertThat(find(LATEST).orElseThrow().offset()).isEqualTo(1);
    }

    @Test
    void aFollowerSendsAConsumerToItsLeaderInsteadOfRejectingItsPosition() {
        List<Outcome<FetchedPartition>> outcomes = List.of(fetch(2, 2, NO_EPOCH), fetch(2, 2, 0));

        assertThat(outcomes).allSatisfy(outcome -> {
            assertThat(outcome.orElseThrow().preferredReadReplica()).hasValue(1);
            assertThat(outcome.orElseThrow().divergingEpoch()).isEmpty();
        });
    }

    @Test
    void aLeaderKnowsWhichOffsetsItsFollowersHaveDeleted() {
        offsets().deleteRecords(partition(), 1, 60_000).await().orElseThrow();

        assertThat(nodes.node(1).partition(nodes.topicId, 0).hasFollowerDeleted(2, 0))
                .isTrue();
        assertThat(nodes.node(1).partition(nodes.topicId, 0).hasFollowerDeleted(2, 1))
                .isFalse();
    }

    private LeadershipCheck leadership() {
        return new LeaderEpochConfirmation(nodes.vertx, () -> {
            quorumReads.incrementAndGet();
            return Future.succeededFuture(currentImage.get());
        });
    }

    private PartitionRef partition() {
        return new PartitionRef(nodes.topicId, "", 0, NO_EPOCH);
    }

    private Outcome<TimestampOffset> find(OffsetQuery query) {
        return offsets().find(partition(), query).await();
    }

    private Outcome<EpochEnd> endOfEpoch(int leaderEpoch) {
        return offsets().endOffsetForEpoch(partition(), leaderEpoch).await();
    }

    private OffsetService offsets() {
        ReplicatedNode node = nodes.node(1);
        return new HostedOffsetService(
                node.vertx,
                node.directory(),
                node.cluster(),
                leadership(),
                coldReads(),
                Optional.empty(),
                (hosted, offset) -> Future.succeededFuture(Outcome.done(true)));
    }

    private Map<TopicPartition, Long> endOffsetsForLag() {
        ReplicatedNode node = nodes.node(1);
        return new LogViews(
                        1,
                        node.directory(),
                        node.cluster(),
                        leadership(),
                        coldReads(),
                        new EventBusPeerCalls(node.vertx, 1),
                        Optional.empty())
                .endOffsets(List.of(new TopicPartition("orders", 0)))
                .await();
    }

    private Outcome<FetchedPartition> fetch(int nodeId, long offset, int lastFetchedEpoch) {
        ReplicatedNode node = nodes.node(nodeId);
        PartitionRead read = new PartitionRead(nodes.topicId, "", 0, offset, 1 << 20, NO_EPOCH, lastFetchedEpoch);
        return new HostedFetchService(
                        node.vertx,
                        SystemClock.INSTANCE,
                        node.directory(),
                        node.cluster(),
                        leadership(),
                        new ReplicaSelector(node.cluster(), false),
                        coldReads(),
                        Optional.empty())
                .fetch(new FetchCommand(FetchIsolation.HIGH_WATERMARK, 1, 1 << 20, 10, List.of(read), Optional.of("")))
                .await()
                .get(0);
    }

    private BlockingPool coldReads() {
        return new BlockingPool(nodes.vertx, "reads", 1);
    }
}
