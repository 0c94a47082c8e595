package io.millrace.partition;

import static io.millrace.partition.SteppedOwner.TIMEOUT_MS;
import static io.millrace.testkit.HostedNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.log.AppendOutcome;
import io.millrace.log.PartitionLog;
import io.millrace.log.directory.LogManager;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.log.record.RequestProducerIds;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.partition.role.PartitionLeadership;
import io.millrace.testkit.GatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The replica starts as a follower that has a producer's sequence numbers 0 to 2 from leader epoch 3. */
class RestoredProducerTest {
    private static final String OUT_OF_ORDER = "OUT_OF_ORDER_SEQUENCE";

    private static final String AMBIGUOUS = "INVALID_RECORD";

    /** A new leader makes a producer that has not written since the restore retry a batch that may have overtaken another. */
    private static final String RETRY = "NOT_ENOUGH_REPLICAS";

    private final SteppedOwner stepped = new SteppedOwner();
    private final LogManager logs;
    private final PartitionLog log;
    private final HostedPartition replica;
    private byte content;
    private short epoch;
    private long timestampMs = stepped.clock.nowMs();

    RestoredProducerTest(@TempDir Path dir) throws IOException {
        BrokerConfig config = BrokerConfig.defaults().with("log.dirs", dir.toString());
        logs = LogManager.open(config, topic -> TopicConfig.defaults(), stepped.clock, new GatedDisk());
        log = logs.create(new TopicPartition("orders", 0), new TopicId(1, 2), TopicConfig.defaults());
        for (int sequence = 0; sequence < 3; sequence++) {
            log.append(batch(sequence), 3, AppendOrigin.CLIENT);
        }
        replica = stepped.host(log, new PartitionRegistration(0, 2, 3, 3, List.of(1, 2), List.of(1, 2)));
    }

    @AfterEach
    void close() throws IOException {
        stepped.close();
        logs.close();
    }

    @Test
    void underANewNameTheSequenceStartsAgainAndRetriesMatchTheNewBatches() {
        lead(4, 3, true);

        assertThat(send(0, 1, 0, 3, 2)).containsExactly("3", "4", "retry of 3", OUT_OF_ORDER, "5");
    }

    @Test
    void aLaterLeaderEpochStillIgnoresTheBatchesOfTheOldName() {
        lead(4, 3, true);
        send(0);

        lead(5, 3, true);

        assertThat(send(0, 1, 2)).containsExactly("retry of 3", "4", "5");
    }

    @Test
    void backUnderTheFirstNameTheProducerContinuesItsFirstSequence() {
        lead(4, 3, true);
        send(0, 1, 2, 3, 4);

        lead(5, 4, true);

        assertThat(send(3, 3, 3, 4)).containsExactly(RETRY, "8", "retry of 8", "9");
    }

    @Test
    void aSecondRestoreThatKeepsTheNewNameDoesNotReviveTheOldSequence() {
        lead(5, 4, false);
        timestampMs++;

        assertThat(send(0, 1)).containsExactly("3", "4");
    }

    @Test
    void underTheSameNameTheSequenceOfAnEarlierLeaderEpochStillCounts() {
        lead(5, 4, false);

        assertThat(send(3, 3, 3, 1, 5)).containsExactly(RETRY, "3", "retry of 3", AMBIGUOUS, OUT_OF_ORDER);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void anAppendTimeDoesNotHideARetry(int deletedEpoch) throws IOException {
        log.updateConfig(TopicConfig.of(BrokerConfig.defaults(), Map.of("message.timestamp.type", "LogAppendTime")));
        timestampMs += 5_000; // The client's clock is ahead.
        log.append(batch(3), 3, AppendOrigin.CLIENT);

        lead(deletedEpoch + 1, deletedEpoch, false);

        assertThat(send(3, 3)).containsExactly(RETRY, AMBIGUOUS);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void otherRecordsWithTheSameSequenceAndTimestampAreNoRetry(int deletedEpoch) {
        lead(deletedEpoch + 1, deletedEpoch, false);
        content++;

        assertThat(send(0, 1, 0)).containsExactly("3", "4", "retry of 3");
    }

    @Test
    void aRetryOfABatchThatIsNoLongerInTheLogIsRecognizedByItsTimestamp() throws IOException {
        log.trimmer().advanceLogStart(3);
        lead(5, 4, false);

        assertThat(send(2, 2, 0)).containsExactly(RETRY, AMBIGUOUS, AMBIGUOUS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRetryOfADeletedBatchFromAfterTheRestoreIsNotStoredAgain(boolean renamed) throws IOException {
        lead(4, 3, renamed);
        timestampMs++;
        assertThat(send(0, 1)).containsExactly("3", "4");
        log.trimmer().advanceLogStart(5);

        lead(5, 3, renamed);

        assertThat(send(0, 1)).containsExactly(AMBIGUOUS, OUT_OF_ORDER);
        epoch++;
        assertThat(sendAsFirst(1)).isEqualTo(AMBIGUOUS);
        timestampMs++;
        assertThat(sendAsFirst(2)).isEqualTo("5");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theStoredBatchesBehindADeletedOneAreNotStoredAgainInANewEpoch(boolean renamed) throws IOException {
        lead(4, 3, renamed);
        timestampMs++;
        assertThat(send(0, 1, 2)).containsExactly("3", "4", "5");
        log.trimmer().advanceLogStart(4);

        lead(5, 3, renamed);

        assertThat(send(0)).containsExactly(AMBIGUOUS);
        epoch++;
        assertThat(sendAsFirst(1)).isEqualTo(AMBIGUOUS);
        epoch++;
        assertThat(List.of(sendAsFirst(2), sendAsFirst(3))).containsExactly(AMBIGUOUS, "6");
    }

    @ParameterizedTest
    @CsvSource({"false, 0, retry of 3", "false, 4, retry of 3", "true, 0, 4", "true, 4, INVALID_RECORD"})
    void anHttpRequestIsARetryOnlyUnderTheSameName(boolean renamed, long logStart, String expected) throws IOException {
        log.append(httpRequest(), 3, AppendOrigin.CLIENT);
        log.trimmer().advanceLogStart(logStart);

        lead(4, 3, renamed);

        assertThat(describe(await(stepped.append(replica, httpRequest(), 1, TIMEOUT_MS))))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewFirstBatchDiffersFromOneThatIsNoLongerInTheLogByItsTimestamp(boolean renamed) throws IOException {
        log.trimmer().advanceLogStart(3);
        lead(4, 3, renamed);
        timestampMs++;

        assertThat(send(0, 0)).containsExactly("3", "retry of 3");
    }

    @Test
    void withAnAppendTimeNoBatchIsTakenForTheRetryOfOneThatIsNoLongerInTheLog() throws IOException {
        log.updateConfig(TopicConfig.of(BrokerConfig.defaults(), Map.of("message.timestamp.type", "LogAppendTime")));
        log.trimmer().advanceLogStart(3);
        lead(4, 3, false);
        timestampMs += 5_000;

        assertThat(send(2, 0, 1, 2)).containsExactly(RETRY, AMBIGUOUS, OUT_OF_ORDER, OUT_OF_ORDER);
    }

    @Test
    void withAnAppendTimeABatchThatWasCreatedMuchLaterIsNew() throws IOException {
        log.updateConfig(TopicConfig.of(BrokerConfig.defaults(), Map.of("message.timestamp.type", "LogAppendTime")));
        log.trimmer().advanceLogStart(3);
        lead(4, 3, false);
        timestampMs += Duration.ofHours(2).toMillis();
        epoch++;

        assertThat(send(0, 1)).containsExactly("3", "4");
    }

    @Test
    void aSequenceThatContinuesFromAnotherTopicLosesNoEqualBatch() throws IOException {
        for (int sequence = 3; sequence < 8; sequence++) {
            log.append(batch(sequence), 3, AppendOrigin.CLIENT);
        }
        lead(4, 3, false);

        assertThat(send(6, 6, 7, 8)).containsExactly(RETRY, AMBIGUOUS, OUT_OF_ORDER, OUT_OF_ORDER);
        epoch++;
        assertThat(List.of(sendAsFirst(7), sendAsFirst(8))).containsExactly(AMBIGUOUS, "8");
    }

    @Test
    void anEqualFirstBatchFailsAndSoDoThoseBehindIt() {
        lead(4, 3, false);

        assertThat(send(0, 1, 2, 3, 0)).containsExactly(AMBIGUOUS, OUT_OF_ORDER, OUT_OF_ORDER, OUT_OF_ORDER, AMBIGUOUS);
        content++;
        assertThat(send(0, 1)).containsExactly("3", "4");
    }

    @Test
    void theBatchesBehindAnEqualFirstOneAreNotStoredAgainInANewEpoch() {
        lead(4, 3, false);
        assertThat(send(0)).containsExactly(AMBIGUOUS);

        epoch++;
        assertThat(sendAsFirst(1)).isEqualTo(AMBIGUOUS);
        epoch++;
        assertThat(List.of(sendAsFirst(2), sendAsFirst(3))).containsExactly(AMBIGUOUS, "3");
    }

    @Test
    void anApplicationCanSendItsFailedFirstBatchAgainInANewEpoch() {
        lead(4, 3, false);
        assertThat(send(0)).containsExactly(AMBIGUOUS);
        epoch++;

        assertThat(send(0, 1, 2)).containsExactly("3", "4", "5");
    }

    @Test
    void aSequenceThatHasStartedAgainMatchesNoEarlierBatch() {
        lead(4, 3, false);
        content++;
        send(0);
        content--;

        assertThat(send(2, 1, 2)).containsExactly(OUT_OF_ORDER, "4", "5");
    }

    @Test
    void underTheSameNameAClientMayStartItsSequenceAgain() {
        lead(4, 3, false);
        timestampMs++;

        assertThat(send(1, 0, 1)).containsExactly(RETRY, "3", "4");
    }

    @Test
    void anOvertakenBatchIsNotTakenForAnOldDuplicate() {
        lead(4, 3, true);
        assertThat(send(3, 3, 4, 5, 6, 7)).endsWith("3", "4", "5", "6", "7");

        assertThat(send(0)).containsExactly(OUT_OF_ORDER);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTransactionContinuesAfterItsRecordsAreDeleted(boolean renamed) throws IOException {
        lead(4, 3, renamed);
        epoch++;
        assertThat(sendInTransaction(0)).isEqualTo("3");
        log.trimmer().advanceLogStart(4);

        lead(5, 3, renamed);

        assertThat(sendInTransaction(2)).isEqualTo(OUT_OF_ORDER);
        assertThat(List.of(sendInTransaction(1), sendInTransaction(1))).containsExactly(RETRY, "4");
    }

    private void lead(int epoch, int deletedEpoch, boolean renamed) {
        PartitionRegistration sole = new PartitionRegistration(0, 1, epoch, epoch, List.of(1), List.of(1));
        stepped.run(() -> replica.command(writer -> writer.roles()
                .apply(new PartitionLeadership(1, sole, Optional.empty(), deletedEpoch, renamed, false))));
    }

    private List<String> send(int... sequences) {
        return IntStream.of(sequences)
                .mapToObj(sequence -> describe(await(stepped.append(replica, batch(sequence), 1, TIMEOUT_MS))))
                .toList();
    }

    /** Sends the record of a sequence number as the first batch of a sequence. */
    private String sendAsFirst(int record) {
        return describe(await(stepped.append(replica, batch(0, record), 1, TIMEOUT_MS)));
    }

    private String sendInTransaction(int sequence) {
        ProduceTransaction transaction = new ProduceTransaction(
                "payments", true, (partition, request) -> partition.onVerified(request, Optional.empty()));
        AppendBatch request = AppendBatch.inTransaction(stepped.context, 1, (short) 1, Long.MAX_VALUE, transaction);
        replica.append(
                request,
                0,
                RecordBatchBuilder.uncompressed()
                        .producer(7, epoch, sequence)
                        .transactional()
                        .append(timestampMs, null, ByteBuffer.allocate(10))
                        .build());
        stepped.settle();
        stepped.settle(); // The result of the verification is a second command.
        return describe(await(request.outcomes()).get(0));
    }

    private ByteBuffer httpRequest() {
        return RecordBatchBuilder.uncompressed()
                .producer(RequestProducerIds.ofHash(7), epoch, RequestProducerIds.MIN_FINGERPRINT)
                .append(timestampMs, null, ByteBuffer.allocate(10))
                .build();
    }

    private ByteBuffer batch(int sequence) {
        return batch(sequence, sequence);
    }

    private ByteBuffer batch(int sequence, int record) {
        return RecordBatchBuilder.uncompressed()
                .producer(7, epoch, sequence)
                .append(
                        timestampMs,
                        null,
                        ByteBuffer.allocate(10).put(0, content).putInt(1, record))
                .build();
    }

    private static String describe(AppendOutcome outcome) {
        if (outcome instanceof AppendOutcome.Appended appended) {
            return Long.toString(appended.baseOffset());
        }
        if (outcome instanceof AppendOutcome.Duplicate duplicate) {
            return "retry of " + duplicate.baseOffset();
        }
        return outcome instanceof AppendOutcome.Rejected rejected
                ? rejected.error().reason().name()
                : outcome.toString();
    }
}
