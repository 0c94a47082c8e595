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
import io.millrace.metadata.RestoredPartition;
import io.millrace.metadata.SkippedMarkers;
import io.millrace.partition.append.AppendBatch;
import io.millrace.partition.role.PartitionLeadership;
import io.millrace.partition.transaction.ProduceTransaction;
import io.millrace.testkit.GatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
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

    private static final String STOPPED = "PRODUCER_FENCED";
    private static final String RETRY = "NOT_ENOUGH_REPLICAS";

    private final SteppedOwner stepped = new SteppedOwner();
    private final LogManager logs;
    private final PartitionLog log;
    private final HostedPartition replica;

    private short epoch;
    private final long timestampMs = stepped.clock.nowMs();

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
    void underTheSameNameTheSequenceContinuesAndOnlyNewBatchesAreRetries() {
        lead(4, restored(3, 0));

        assertThat(send(3, 3, 4)).containsExactly("3", "retry of 3", "4");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aDuplicateFromBeforeTheDeletionStopsItsProducerInEveryEpochAndOnEveryLeader(int sequence) {
        lead(4, restored(3, 0));

        assertThat(send(sequence, 3)).containsOnly(STOPPED);
        epoch++;
        lead(5, restored(3, 0));
        assertThat(send(0)).containsOnly(STOPPED);
        assertThat(log.logEnd().offset()).as("three records and one marker").isEqualTo(4);
    }

    @Test
    void aSequenceThatStartsAgainIsNeverAcknowledgedAsAnOldDuplicate() {
        lead(4, restored(3, 0));
        send(3, 4, 5, 6, 7, 8);

        assertThat(send(3, 0)).containsExactly("old retry", STOPPED);
    }

    @Test
    void aNewEpochStartsANewSequence() {
        lead(4, restored(3, 0));
        epoch++;

        assertThat(send(0, 0, 2)).containsExactly("3", "retry of 3", OUT_OF_ORDER);
    }

    @Test
    void theStoredEndOffsetOutlivesTheRecords() throws IOException {
        lead(4, restored(3, 0));
        send(3, 4);
        log.setHighWatermark(5);
        log.trimmer().advanceLogStart(5);
        lead(5, restored(3, 0));

        assertThat(send(3, 2)).containsExactly("retry of 3", STOPPED);
    }

    @Test
    void aLeaderWithAShorterLogContinuesAtItsOwnEnd() {
        lead(4, restored(9, 9));

        assertThat(send(0, 0)).containsExactly("3", "retry of 3");
    }

    @ParameterizedTest
    @ValueSource(longs = {3, 4})
    void underANewNameTheOldSequenceMeansNothingAlsoAfterAnotherRestore(long endOffset) {
        lead(4, restored(endOffset, 3));

        assertThat(log.producers().activeProducers()).isEmpty();
        assertThat(send(0, 1, 2, 0)).containsExactly("3", "4", "5", "retry of 3");
    }

    @ParameterizedTest
    @CsvSource({"0, retry of 3", "4, 4"})
    void anHttpRequestIsARetryOnlyUnderTheSameName(long renameOffset, String expected) throws IOException {
        log.append(httpRequest(), 3, AppendOrigin.CLIENT);
        lead(4, restored(4, renameOffset));

        assertThat(describe(await(stepped.append(replica, httpRequest(), 1, TIMEOUT_MS))))
                .isEqualTo(expected);
    }

    @Test
    void theLeaderAbortsAnOldTransactionBeforeTheNextOneCanAdoptItsRecords() throws IOException {
        log.append(transactional(3), 3, AppendOrigin.VERIFIED_CLIENT);

        lead(4, restored(4, 0));

        assertThat(log.producers().openTransactions()).isEmpty();
        assertThat(log.abortedTransactions(0, 5)).hasSize(1);
        assertThat(sendInTransaction(4)).isEqualTo("5");
        lead(5, restored(4, 0));
        assertThat(log.producers().openTransactions()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "true, 1"})
    void appliesTheTransactionOutcomeThatAnEarlierVersionRecorded(boolean continues, int open) throws IOException {
        log.append(transactional(3), 3, AppendOrigin.VERIFIED_CLIENT);
        SkippedMarkers.Writer writer = new SkippedMarkers.Writer(0, 7);
        SkippedMarkers committed =
                new SkippedMarkers(Map.of(writer, List.of(new SkippedMarkers.Marker(writer, 3, epoch, true))));

        lead(4, new RestoredPartition(3, Long.MAX_VALUE, 0, continues, continues ? SkippedMarkers.NONE : committed));

        assertThat(log.producers().openTransactions()).hasSize(open);
        assertThat(log.abortedTransactions(0, 5)).isEmpty();
    }

    @Test
    void aClosedPartitionRejectsRecordsUntilItsLatestDrainExpiresOrItIsRestored() {
        lead(4, restored(3, 0));
        List.of("first", "second")
                .forEach(token -> stepped.run(() -> replica.closeForDeletion(stepped.context, token)));

        stepped.run(() -> replica.reopen("first"));
        assertThat(send(3)).containsExactly(RETRY);
        stepped.run(() -> replica.reopen("second"));
        assertThat(send(3)).containsExactly("3");
        stepped.run(() -> replica.closeForDeletion(stepped.context, "third"));
        lead(5, new RestoredPartition(4, 4, 0, false, SkippedMarkers.NONE));
        assertThat(send(4)).containsExactly("4");
    }

    private static RestoredPartition restored(long endOffset, long renameOffset) {
        return new RestoredPartition(3, endOffset, renameOffset, false, SkippedMarkers.NONE);
    }

    private void lead(int epoch, RestoredPartition restored) {
        PartitionRegistration sole = new PartitionRegistration(0, 1, epoch, epoch, List.of(1), List.of(1));
        stepped.run(() -> replica.command(writer ->
                writer.roles().apply(new PartitionLeadership(1, sole, Optional.empty(), Optional.of(restored)))));
    }

    private List<String> send(int... sequences) {
        return IntStream.of(sequences)
                .mapToObj(sequence -> describe(await(stepped.append(replica, batch(sequence), 1, TIMEOUT_MS))))
                .toList();
    }

    private String sendInTransaction(int sequence) {
        ProduceTransaction transaction =
                new ProduceTransaction("payments", true, (_, _, onResult) -> onResult.accept(Optional.empty()));
        AppendBatch request = AppendBatch.inTransaction(stepped.context, 1, (short) 1, Long.MAX_VALUE, transaction);
        replica.append(request, 0, transactional(sequence));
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

    private ByteBuffer transactional(int sequence) {
        return RecordBatchBuilder.uncompressed()
                .producer(7, epoch, sequence)
                .transactional()
                .append(timestampMs, null, ByteBuffer.allocate(10))
                .build();
    }

    private ByteBuffer batch(int sequence) {
        return RecordBatchBuilder.uncompressed()
                .producer(7, epoch, sequence)
                .append(timestampMs, null, ByteBuffer.allocate(10))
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
                : "old retry";
    }
}
