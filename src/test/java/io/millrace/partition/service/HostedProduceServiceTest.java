package io.millrace.partition.service;

import static io.millrace.testkit.HostedNode.await;
import static io.millrace.testkit.HostedNode.batch;
import static io.millrace.testkit.HostedNode.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.testkit.GatedDisk;
import io.millrace.testkit.HostedNode;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostedProduceServiceTest {
    private static final int ALL = -1;
    private static final int PATIENT_MS = 60_000;

    private final GatedDisk disk = new GatedDisk();
    private Path dir;
    private HostedNode node;

    @BeforeEach
    void start(@TempDir Path tempDir) throws IOException {
        dir = tempDir;
        node = new HostedNode(dir, 2, disk);
    }

    @AfterEach
    void stop() throws IOException {
        disk.letForcesThrough();
        disk.repair();
        node.close();
    }

    @Test
    void keepsTheOrderOfOneCaller() {
        TopicId topic = node.createTopic("orders", 1, Map.of());
        List<Future<Outcome<AppendReply>>> sent = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            sent.add(node.append(topic, 0, i % 2 == 0 ? 1 : ALL, PATIENT_MS));
        }

        List<Long> baseOffsets =
                sent.stream().map(reply -> value(await(reply)).baseOffset()).toList();

        assertThat(baseOffsets)
                .containsExactlyElementsOf(LongStream.range(0, 200).boxed().toList());
    }

    @Test
    void answersAcksAllOnlyAfterTheForce() {
        TopicId topic = node.createTopic("orders", 1, Map.of());
        disk.holdForces();
        Future<Outcome<AppendReply>> all = node.append(topic, 0, ALL, PATIENT_MS);
        disk.awaitHeldForce();

        boolean answeredBeforeForce = all.isComplete();
        disk.letForcesThrough();

        assertThat(answeredBeforeForce).isFalse();
        assertThat(value(await(all)).baseOffset()).isZero();
    }

    @Test
    void answersAcksOneWhileAForceIsUnderWay() {
        TopicId topic = node.createTopic("orders", 2, Map.of());
        disk.holdForces();
        List<Future<Outcome<AppendReply>>> all =
                List.of(node.append(topic, 0, ALL, PATIENT_MS), node.append(topic, 1, ALL, PATIENT_MS));
        disk.awaitHeldForce();

        Future<Outcome<AppendReply>> one = node.append(topic, 0, 1, PATIENT_MS);
        disk.letForcesThrough();

        assertThat(value(await(one)).baseOffset()).isEqualTo(1);
        assertThat(all)
                .allSatisfy(
                        reply -> assertThat(value(await(reply)).baseOffset()).isZero());
    }

    @Test
    void tellsAProducerOfABatchLongWrittenOnlyOnceThatIsOnDisk() {
        TopicId topic = node.createTopic("orders", 1, Map.of());
        disk.holdForces();
        for (int sequence = 0; sequence < 8; sequence++) {
            node.append(topic, 0, ofProducer(sequence), 1, PATIENT_MS);
        }

        Future<Outcome<AppendReply>> again = node.append(topic, 0, ofProducer(0), ALL, PATIENT_MS);
        disk.awaitHeldForce();
        boolean answeredBeforeForce = again.isComplete();
        disk.letForcesThrough();

        assertThat(answeredBeforeForce).isFalse();
        assertThat(reason(await(again))).isEqualTo(OperationError.Reason.DUPLICATE_SEQUENCE);
        assertThat(node.appended(topic, 0).baseOffset()).isEqualTo(8);
    }

    private static ByteBuffer ofProducer(int sequence) {
        ByteBuffer built = RecordBatchBuilder.uncompressed()
                .producer(7, (short) 0, sequence)
                .append(500, null, null)
                .build();
        return ByteBuffer.allocateDirect(built.remaining()).put(built).flip();
    }

    @Test
    void doesNotWaitForTheDiskWhereTheTopicOptsOut() {
        TopicId topic = node.createTopic("orders", 1, Map.of("flush.before.ack", "false"));
        disk.holdForces();

        Outcome<AppendReply> reply = await(node.append(topic, 0, ALL, PATIENT_MS));

        assertThat(value(reply).baseOffset()).isZero();
    }

    @Test
    void takesWeakerAcksForWhatTheTopicAsksAtLeast() {
        TopicId safe = node.createTopic("safe", 1, Map.of("acks.min", "all"));
        TopicId written = node.createTopic("written", 1, Map.of("acks.min", "1"));
        disk.holdForces();

        Future<Outcome<AppendReply>> none = node.append(safe, 0, 0, PATIENT_MS);
        Future<Outcome<AppendReply>> leader = node.append(safe, 0, 1, PATIENT_MS);
        disk.awaitHeldForce();
        boolean answeredBeforeForce = none.isComplete() || leader.isComplete();
        Outcome<AppendReply> whereOneIsEnough = await(node.append(written, 0, 0, PATIENT_MS));
        disk.letForcesThrough();

        assertThat(answeredBeforeForce).isFalse();
        assertThat(value(whereOneIsEnough).baseOffset()).isZero();
        assertThat(value(await(none)).baseOffset()).isZero();
        assertThat(value(await(leader)).baseOffset()).isEqualTo(1);
        assertThat(reason(await(node.append(safe, 0, 2, PATIENT_MS))))
                .isEqualTo(OperationError.Reason.INVALID_REQUIRED_ACKS);
    }

    @Test
    void givesUpOnAcksAllWhenTheTimeoutIsOver() {
        TopicId topic = node.createTopic("orders", 1, Map.of());
        disk.holdForces();

        Outcome<AppendReply> reply = await(node.append(topic, 0, ALL, 50));

        assertThat(reason(reply)).isEqualTo(OperationError.Reason.TIMED_OUT);
    }

    @Test
    void refusesWhatCannotBeAcknowledgedBeforeWritingIt() {
        TopicId topic = node.createTopicWithoutFollower("orders", Map.of("min.insync.replicas", "2"));

        Outcome<AppendReply> reply = await(node.append(topic, 0, ALL, PATIENT_MS));

        assertThat(reason(reply)).isEqualTo(OperationError.Reason.NOT_ENOUGH_REPLICAS);
        assertThat(value(await(node.append(topic, 0, 1, PATIENT_MS))).baseOffset())
                .isZero();
    }

    @Test
    void batchesBehindOneThatWasTurnedAwayComeAgainAndAreNotOutOfOrder() {
        TopicId topic = node.createTopicWithoutFollower("orders", Map.of("min.insync.replicas", "2"));
        value(await(node.append(topic, 0, ofProducer(0), 1, PATIENT_MS)));
        assertThat(refusal(topic, 1, ALL)).isEqualTo(OperationError.Reason.NOT_ENOUGH_REPLICAS);

        // With acks=1 the partition takes batches, as it does once a follower is back.
        assertThat(refusal(topic, 2, 1)).isEqualTo(OperationError.Reason.NOT_ENOUGH_REPLICAS);
        assertThat(refusal(topic, 3, 1)).isEqualTo(OperationError.Reason.NOT_ENOUGH_REPLICAS);
        for (int sequence = 1; sequence <= 3; sequence++) {
            assertThat(value(await(node.append(topic, 0, ofProducer(sequence), 1, PATIENT_MS)))
                            .baseOffset())
                    .isEqualTo(sequence);
        }

        assertThat(refusal(topic, 5, 1)).as("a gap of its own").isEqualTo(OperationError.Reason.OUT_OF_ORDER_SEQUENCE);
    }

    @Test
    void aProducerThatNeverSendsTheFirstAgainHearsOfItsGap() {
        TopicId topic = node.createTopicWithoutFollower("orders", Map.of("min.insync.replicas", "2"));
        value(await(node.append(topic, 0, ofProducer(0), 1, PATIENT_MS)));
        refusal(topic, 1, ALL);

        assertThat(Stream.generate(() -> refusal(topic, 2, 1)).limit(20))
                .startsWith(OperationError.Reason.NOT_ENOUGH_REPLICAS)
                .endsWith(OperationError.Reason.OUT_OF_ORDER_SEQUENCE);
    }

    @Test
    void keepsOrderWhenFirstBatchOfProducerIsTooLarge() {
        TopicId topic = node.createTopic("orders", 1, Map.of("max.message.bytes", "500"));

        assertThat(produce(topic, 0, 0, 500)).isEqualTo(OperationError.Reason.MESSAGE_TOO_LARGE);

        assertSecondBatchWaitsForFirst(topic, OperationError.Reason.OUT_OF_ORDER_SEQUENCE);
    }

    @Test
    void keepsOrderWhenProducerAbandonsItsFirstBatchAndBumpsItsEpoch() {
        TopicId topic = node.createTopic("orders", 1, Map.of("max.message.bytes", "500"));
        assertThat(produce(topic, 0, 0, 500)).isEqualTo(OperationError.Reason.MESSAGE_TOO_LARGE);
        assertThat(produce(topic, 0, 1, 10)).isEqualTo(OperationError.Reason.OUT_OF_ORDER_SEQUENCE);

        assertThat(produce(topic, 1, 1, 10)).isEqualTo(OperationError.Reason.OUT_OF_ORDER_SEQUENCE);

        assertThat(produce(topic, 1, 0, 10)).isNull();
        assertThat(produce(topic, 1, 1, 10)).isNull();
    }

    private OperationError.@Nullable Reason produce(TopicId topic, int epoch, int sequence, int valueBytes) {
        ByteBuffer records = RecordBatchBuilder.uncompressed()
                .producer(7, (short) epoch, sequence)
                .append(500, null, ByteBuffer.allocate(valueBytes))
                .build();
        return reason(await(node.append(topic, 0, records, 1, PATIENT_MS)));
    }

    @Test
    void keepsOrderWhenFirstBatchOfProducerFindsTooFewReplicas() {
        TopicId topic = node.createTopicWithoutFollower("orders", Map.of("min.insync.replicas", "2"));

        assertThat(refusal(topic, 0, ALL)).isEqualTo(OperationError.Reason.NOT_ENOUGH_REPLICAS);

        assertSecondBatchWaitsForFirst(topic, OperationError.Reason.NOT_ENOUGH_REPLICAS);
    }

    @Test
    void keepsOrderWhenFirstBatchOfProducerCannotBeWritten() {
        TopicId topic = node.createTopic("orders", 1, Map.of());
        disk.fillUp();

        assertThat(refusal(topic, 0, 1)).isNotNull();
        disk.repair();

        assertSecondBatchWaitsForFirst(topic, OperationError.Reason.STORAGE_ERROR);
    }

    @Test
    void keepsOrderWhenFirstBatchOfProducerArrivesBeforeItsPartition() {
        TopicId topic = new TopicId(4, 2);

        assertThat(refusal(topic, 0, 1)).isNotNull();
        node.register("orders", topic, 1, 0, Map.of());

        assertSecondBatchWaitsForFirst(topic, OperationError.Reason.NOT_ENOUGH_REPLICAS);
    }

    private void assertSecondBatchWaitsForFirst(TopicId topic, OperationError.Reason expected) {
        assertThat(refusal(topic, 1, 1)).isEqualTo(expected);
        assertThat(refusal(topic, 0, 1)).isNull();
        assertThat(refusal(topic, 1, 1)).isNull();
    }

    @Test
    void respondsWhenAppendThrowsAnError() {
        TopicId topic = node.createTopic("orders", 1, Map.of());
        disk.breakWrites();

        Outcome<AppendReply> reply = await(node.append(topic, 0, 1, PATIENT_MS));

        assertThat(reason(reply)).isEqualTo(OperationError.Reason.STORAGE_ERROR);
    }

    private OperationError.@Nullable Reason refusal(TopicId topic, int sequence, int acks) {
        return reason(await(node.append(topic, 0, ofProducer(sequence), acks, PATIENT_MS)));
    }

    @Test
    void refusesUnknownAcksTopicsAndPartitions() {
        TopicId topic = node.createTopic("orders", 1, Map.of());

        assertThat(reason(await(node.append(topic, 0, 2, PATIENT_MS))))
                .isEqualTo(OperationError.Reason.INVALID_REQUIRED_ACKS);
        assertThat(reason(await(node.append(topic, 1, 1, PATIENT_MS))))
                .isEqualTo(OperationError.Reason.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(reason(await(node.append(new TopicId(9, 9), 0, 1, PATIENT_MS))))
                .isEqualTo(OperationError.Reason.UNKNOWN_TOPIC_ID);
    }

    @Test
    void oneRefusalDoesNotTouchTheOtherPartitionsOfARequest() {
        TopicId topic = node.createTopic("orders", 1, Map.of());
        List<AppendCommand> commands = List.of(
                new AppendCommand(topic, "", 7, batch(10)),
                new AppendCommand(topic, "", 0, batch(10)),
                new AppendCommand(topic, "", -1, batch(10)));

        List<Outcome<AppendReply>> replies =
                await(node.produce.append(commands, Optional.empty(), (short) ALL, PATIENT_MS));

        assertThat(replies.stream().map(HostedProduceServiceTest::reason))
                .containsExactly(
                        OperationError.Reason.UNKNOWN_TOPIC_OR_PARTITION,
                        null,
                        OperationError.Reason.UNKNOWN_TOPIC_OR_PARTITION);
    }

    @Test
    void aFullDiskRefusesAppendsAndTheyResumeByThemselves() {
        TopicId topic = node.createTopic("orders", 2, Map.of());
        node.appended(topic, 0);
        disk.fillUp();
        Outcome<AppendReply> refused = await(node.append(topic, 0, ALL, PATIENT_MS));

        disk.repair();

        assertThat(reason(refused)).isEqualTo(OperationError.Reason.STORAGE_ERROR);
        assertThat(node.appended(topic, 0).baseOffset()).isEqualTo(1);
        assertThat(node.appended(topic, 1).baseOffset()).isZero();
    }

    @Test
    void aFailedForceRefusesAcksAllAndLaterForcesCoverIt() {
        TopicId topic = node.createTopic("orders", 1, Map.of());
        disk.failForces();
        Outcome<AppendReply> refused = await(node.append(topic, 0, ALL, PATIENT_MS));
        long visible = node.directory
                .find(topic, 0)
                .orElseThrow()
                .snapshot()
                .highWatermark()
                .offset();

        disk.repair();
        AppendReply next = node.appended(topic, 0);

        assertThat(reason(refused)).isEqualTo(OperationError.Reason.STORAGE_ERROR);
        assertThat(visible).isZero();
        assertThat(next.baseOffset()).isEqualTo(1);
        assertThat(node.directory
                        .find(topic, 0)
                        .orElseThrow()
                        .snapshot()
                        .highWatermark()
                        .offset())
                .isEqualTo(2);
    }

    @Test
    void aForceThatBreaksOffIsNoSuccess() {
        TopicId topic = node.createTopic("orders", 1, Map.of());
        disk.breakForces();

        Outcome<AppendReply> refused = await(node.append(topic, 0, ALL, PATIENT_MS));

        assertThat(reason(refused)).isEqualTo(OperationError.Reason.STORAGE_ERROR);
        disk.repair();
        assertThat(node.appended(topic, 0).baseOffset()).isEqualTo(1);
    }

    @Test
    void aDeletedTopicAnswersWhatWasParked() {
        TopicId topic = node.createTopic("orders", 1, Map.of());
        disk.holdForces();
        Future<Outcome<AppendReply>> parked = node.append(topic, 0, ALL, PATIENT_MS);
        Future<Outcome<AppendReply>> alsoParked = node.append(topic, 0, ALL, PATIENT_MS);
        disk.awaitHeldForce();
        disk.letForcesThrough();

        node.deleteTopic("orders");

        assertThat(await(parked)).isNotNull();
        assertThat(await(alsoParked)).isNotNull();
        assertThat(reason(await(node.append(topic, 0, ALL, PATIENT_MS))))
                .isEqualTo(OperationError.Reason.UNKNOWN_TOPIC_ID);
    }

    @Test
    void anotherNumberOfInstancesUnderLoadKeepsOrderAndRefusesNothing() {
        TopicId topic = node.createTopic("orders", 16, Map.of());
        List<List<Future<Outcome<AppendReply>>>> sent = new ArrayList<>();
        for (int partition = 0; partition < 16; partition++) {
            sent.add(new ArrayList<>());
        }
        int[] counts = {5, 1, 3};
        List<Future<Void>> resized = new ArrayList<>();
        for (int round = 0; round < 60; round++) {
            for (int partition = 0; partition < 16; partition++) {
                sent.get(partition).add(node.append(topic, partition, round % 3 == 0 ? 1 : ALL, PATIENT_MS));
            }
            if (round % 20 == 10) {
                resized.add(node.verticles.resize(counts[round / 20]));
            }
        }

        resized.forEach(HostedNode::await);

        assertThat(node.verticles.count()).isEqualTo(3);
        for (List<Future<Outcome<AppendReply>>> ofPartition : sent) {
            assertThat(ofPartition.stream().map(reply -> value(await(reply)).baseOffset()))
                    .containsExactlyElementsOf(LongStream.range(0, 60).boxed().toList());
        }
        assertThat(node.appended(topic, 3).baseOffset()).isEqualTo(60);
    }

    @Test
    void hostsAThousandPartitionsOfOneImage() {
        TopicId topic = node.createTopic("wide", 1_000, Map.of());
        List<AppendCommand> commands = new ArrayList<>();
        for (int partition = 0; partition < 1_000; partition++) {
            commands.add(new AppendCommand(topic, "", partition, batch(10)));
        }

        List<Outcome<AppendReply>> replies =
                await(node.produce.append(commands, Optional.empty(), (short) ALL, PATIENT_MS));

        assertThat(replies)
                .hasSize(1_000)
                .allSatisfy(reply -> assertThat(value(reply).baseOffset()).isZero());
    }

    @Test
    void keepsWhatWasAcknowledgedOverARestart() throws IOException {
        TopicId topic = node.createTopic("orders", 1, Map.of());
        node.appended(topic, 0);
        node.close();

        node = new HostedNode(dir, 1, disk);
        node.createTopic("orders", 1, Map.of());

        assertThat(node.appended(topic, 0).baseOffset()).isEqualTo(1);
    }

    private static OperationError.@Nullable Reason reason(Outcome<AppendReply> outcome) {
        return outcome instanceof Outcome.Refused<AppendReply> refused
                ? refused.error().reason()
                : null;
    }
}
