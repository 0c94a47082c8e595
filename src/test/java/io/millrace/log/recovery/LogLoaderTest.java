package io.millrace.log.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.TopicId;
import io.millrace.common.concurrent.Pacer;
import io.millrace.log.LogFixture;
import io.millrace.log.LogRebuild;
import io.millrace.log.PartitionLog;
import io.millrace.log.checkpoint.MissingRecordsMarker;
import io.millrace.log.file.LogFiles;
import io.millrace.log.file.OffsetGapMarker;
import io.millrace.log.file.PartitionMetadataFile;
import io.millrace.log.recovery.LogLoader.Checkpoints;
import io.millrace.testkit.LogCapture;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which records a load keeps and which it reports as missing, at the boundaries of the checkpoints. */
class LogLoaderTest extends WrittenLogFixture {
    LogLoaderTest(@TempDir Path logDirectory) throws IOException {
        super(logDirectory);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # segments,  recovery point, log start, clean, end, first missing
            0-2 2-4,     4, 0, true,  4, -1
            0-2 2-4,     0, 0, false, 4, -1
            0-2 2-4,     5, 0, true,  4,  4
            0-2 3-5,     5, 0, true,  5,  2
            0-2 3-5,     0, 0, true,  5,  2
            0-2 3-5,     3, 0, false, 5,  2
            0-2 2-3 4-5, 5, 0, false, 5,  3
            2-4,         4, 1, true,  4,  1
            2-4,         4, 1, false, 4, -1
            0-0,         1, 0, false, 0,  0
            0-0,         0, 3, false, 3, -1
            0-2,         2, 3, false, 3, -1
            """)
    void theLoaderAndTheSurveyFindTheFirstMissingOffset(
            String segments, long recoveryPoint, long logStart, boolean clean, long end, long missing)
            throws IOException {
        write(segments);
        Checkpoints checkpoints = new Checkpoints(recoveryPoint, logStart, clean, false, true);

        LogSurvey survey = LogSurvey.of(directory, 0, config, checkpoints);
        PartitionLog log = load(checkpoints);

        assertThat(List.of(log.logEnd().offset(), survey.endOffset())).containsOnly(end);
        assertThat(List.of(log.firstMissing().orElse(-1), survey.firstMissing().orElse(-1)))
                .containsOnly(missing);
        assertThat(survey.startOffset()).isEqualTo(log.logStartOffset());
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete", "compact"})
    void endsAtAGapAfterTheRecoveryPoint(String policy) throws IOException {
        config = config.with("cleanup.policy", policy);
        write("0-2 3-5");

        PartitionLog log = load(crashedAt(2));

        assertThat(log.logEnd().offset()).isEqualTo(2);
        assertThat(log.firstMissing()).hasValue(2);
        assertThat(segment(3)).doesNotExist();
    }

    @Test
    void keepsTheSegmentsAfterADeletedOneAndRemembersTheLoss() throws IOException {
        write("0-2 3-5");
        Files.createFile(LogFiles.of(directory, 2, LogFiles.OFFSET_INDEX));

        PartitionLog log = load(crashedAt(0));

        assertThat(log.logEnd().offset()).isEqualTo(5);
        assertThat(MissingRecordsMarker.read(directory)).hasValue(2);
    }

    @Test
    void marksTheGapsOfALogThatAnEarlierVersionCompacted() throws IOException {
        config = config.with("cleanup.policy", "compact");
        write("0-2 3-5");

        PartitionLog log = load(new Checkpoints(0, 0, false, false, false));

        assertThat(log.logEnd().offset()).isEqualTo(5);
        assertThat(new OffsetGapMarker(directory).gapsAllowed()).isTrue();
    }

    @Test
    void remembersThatALogWithEpochsHadNoSegments() throws IOException {
        writeEpochs("0 0");

        PartitionLog log = load(crashedAt(0));

        assertThat(log.firstMissing()).isEqualTo(OptionalLong.empty());
        assertThat(MissingRecordsMarker.read(directory)).hasValue(MissingRecordsMarker.NO_SEGMENTS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0-0", "0-2"})
    void dropsTheEpochsThatStartBeyondTheLogEnd(String segments) throws IOException {
        write(segments);
        writeEpochs("0 0", "7 3");

        assertThat(load(crashedAt(0)).latestLeaderEpoch()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"0, .log", "0, .timeindex", "2, .log"})
    void doesNotCountRecordsAsDurableWithoutAnFsync(long base, String suffix) throws IOException {
        write("0-2 2-4");
        failFsyncsOf(LogFiles.of(directory, base, suffix));

        assertThatThrownBy(() -> load(crashedAt(1))).isInstanceOf(IOException.class);
    }

    @ParameterizedTest
    @ValueSource(bytes = {0, 1})
    void fsyncsATruncationAtTheRecoveryPoint(byte tail) throws IOException {
        write("0-2");
        append(0, ByteBuffer.allocate(100).put(99, tail));
        failFsyncsOf(segment(0));

        assertThatThrownBy(() -> load(crashedAt(2))).isInstanceOf(IOException.class);
    }

    @ParameterizedTest
    @CsvSource({"0-2 2-4, 4", "0-2 3-4, 2"})
    void acceptsZerosAfterASealedSegmentOnlyIfNoOffsetIsMissing(String segments, long end) throws IOException {
        write(segments);
        append(0, ByteBuffer.allocate(100));

        PartitionLog log = load(new Checkpoints(0, 0, false, true, true));

        assertThat(log.logEnd().offset()).isEqualTo(end);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 3})
    void endsBeforeABatchWithTheWrongOffset(long offset) throws IOException {
        write("0-2");
        append(0, record(batchAt(offset)));

        PartitionLog log = load(crashedAt(0));

        assertThat(LogFixture.batchesFrom(log, 0)).containsExactly("0-0", "1-1");
        assertThat(log.firstMissing()).hasValue(2);
    }

    @ParameterizedTest
    @CsvSource({"2, true", "3, false"})
    void removesTheSegmentsOnlyIfTheyEndBelowTheLogStart(long logStart, boolean kept) throws IOException {
        write("0-2");

        load(new Checkpoints(2, logStart, false, false, true));

        assertThat(Files.exists(segment(0))).isEqualTo(kept);
    }

    @Test
    void noticesTheLossOfAnActiveSegmentThatHadNoIndex() throws IOException {
        write("0-2 2-4");
        load(new Checkpoints(4, 0, true, false, true));

        Files.delete(segment(2));

        assertThat(LogSurvey.of(directory, 0, config, crashedAt(0)).firstMissing())
                .hasValue(2);
    }

    @ParameterizedTest
    @CsvSource({"5, true", "6, false"})
    void deletesOnlySavedTailsAndOnlyAfterAWeek(int days, boolean kept) throws IOException {
        write("0-2");
        Path tail = directory.resolve("truncated-1-0.log");
        List<Path> others = List.of(directory.resolve("replaced-0.log"), directory.resolve("truncated-notes"));
        for (Path file : List.of(tail, others.get(0), others.get(1))) {
            Files.setLastModifiedTime(Files.createFile(file), FileTime.fromMillis(clock.nowMs()));
        }
        clock.advanceMs(Duration.ofDays(1).toMillis());
        load(crashedAt(2));

        clock.advanceMs(Duration.ofDays(days).toMillis());
        environment.deletions().drain(file -> Pacer.NONE);

        assertThat(Files.exists(tail)).isEqualTo(kept);
        assertThat(others).allMatch(Files::exists);
    }

    @Test
    void theSurveyDoesNotCountWhatFollowsAGapAfterTheRecoveryPoint() throws IOException {
        write("0-2 3-5");

        LogSurvey survey = LogSurvey.of(directory, 0, config, crashedAt(2));

        assertThat(survey.endOffset()).isEqualTo(2);
        assertThat(survey.sizeBytes()).isEqualTo(Files.size(segment(0)));
        assertThat(survey.firstMissing()).hasValue(MissingRecordsMarker.POSSIBLY_AT_END);
    }

    @Test
    void theSurveyReportsAnEarlierLoss() throws IOException {
        write("0-2");
        MissingRecordsMarker.write(directory, 1);

        assertThat(LogSurvey.of(directory, 0, config, crashedAt(2)).firstMissing())
                .hasValue(1);
    }

    @Test
    void theSurveyRejectsARenamedSegment() throws IOException {
        write("0-2");
        Files.move(segment(0), segment(2));

        assertThatThrownBy(() -> LogSurvey.of(directory, 0, config, new Checkpoints(2, 0, true, false, true)))
                .hasMessageContaining("offset 1,");
    }

    @Test
    void theSurveyCountsASealedSegmentThatEndsInsideABatchAsMissing() throws IOException {
        write("0-2 2-4");
        append(0, record(batchAt(2)).limit(30));

        assertThat(LogSurvey.of(directory, 0, config, crashedAt(4)).firstMissing())
                .hasValue(0);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, -1"})
    void missesADeletedSegmentOnlyFromTheLogStartOn(long logStart, long missing) throws IOException {
        write("2-4");
        Files.createFile(LogFiles.of(directory, 0, LogFiles.OFFSET_INDEX));

        PartitionLog log = load(new Checkpoints(4, logStart, false, true, true));

        assertThat(log.firstMissing().orElse(-1)).isEqualTo(missing);
    }

    @Test
    void storesTheTopicIdOfANewLog() throws IOException {
        TopicId id = new TopicId(1, 2);

        LogLoader.create(environment, LogFixture.PARTITION, id, directory, config)
                .closeWithoutFlush();

        assertThat(load(crashedAt(0)).topicId()).isEqualTo(id);
    }

    @Test
    void keepsAnExistingDirectoryInWhichALogCannotBeCreated() throws IOException {
        write("2-4");
        Files.createDirectories(
                directory.resolve(PartitionMetadataFile.FILE_NAME).resolve("obstacle"));

        assertThatThrownBy(
                        () -> LogLoader.create(environment, LogFixture.PARTITION, new TopicId(1, 2), directory, config))
                .isInstanceOf(IOException.class);

        assertThat(segment(2)).isNotEmptyFile();
    }

    @Test
    void rejectsSegmentsThatOverlap() throws IOException {
        write("0-3 2-4");

        assertThatThrownBy(() -> LogSurvey.of(directory, 0, config, crashedAt(0)))
                .hasMessageContaining("overlaps");
        assertThatThrownBy(() -> load(crashedAt(0))).hasMessageContaining("overlaps");
    }

    @Test
    void theSurveyPredictsThatAnOverlappingSegmentOfAnotherEpochIsCut() throws IOException {
        write("0-2 2-6 4-5");
        writeEpochs("0 0", "1 3");

        assertThat(LogSurvey.of(directory, 0, config, crashedAt(2)).endOffset()).isEqualTo(3);
        assertThat(load(crashedAt(2)).logEnd().offset()).isEqualTo(3);
    }

    @Test
    void theSurveyPredictsThatASegmentWhichStartsAtAnotherOffsetIsCut() throws IOException {
        write("2-3");
        Files.move(segment(2), segment(0));

        LogSurvey survey = LogSurvey.of(directory, 0, config, crashedAt(0));
        PartitionLog log = load(crashedAt(0));

        assertThat(List.of(survey.sizeBytes(), log.sizeBytes())).containsOnly(0L);
        assertThat(survey.firstMissing()).isEqualTo(log.firstMissing()).hasValue(0);
        assertThat(MissingRecordsMarker.read(directory)).hasValue(0);
    }

    @Test
    void aFirstBatchAfterAGapMayHaveLostItsEpochInAPowerFailure() throws IOException {
        config = config.with("cleanup.policy", "compact");
        write("0-2 2-2");
        writeEpochs("0 0");
        append(2, record(batchAt(7).leaderEpoch(1)));

        assertThat(load(crashedAt(2)).logEnd().offset()).isEqualTo(2);
        assertThat(MissingRecordsMarker.read(directory)).isEmpty();
    }

    @Test
    void setsAsideASegmentOfAnotherOffsetThatResemblesATornWrite() throws IOException {
        Files.createFile(segment(0));
        append(
                0,
                batchAt(2)
                        .append(LogFixture.START_MS, LogFixture.bytes("key"), ByteBuffer.allocate(2_000))
                        .build());
        append(0, record(batchAt(3)));

        load(crashedAt(0));

        assertThat(environment.setAside().all()).hasSize(1);
    }

    @Test
    void replacesAnUnreadableIndexAfterTheRecoveryPoint() throws IOException {
        write("0-2");
        Files.createDirectory(LogFiles.of(directory, 0, LogFiles.OFFSET_INDEX));

        assertThat(load(crashedAt(0)).logEnd().offset()).isEqualTo(2);
    }

    @Test
    void aFirstBatchWithAnotherOffsetAndAnInvalidChecksumMayBeATornWrite() throws IOException {
        ByteBuffer batch = record(batchAt(2));
        Files.createFile(segment(0));
        append(0, batch.put(batch.limit() - 2, (byte) 0));

        assertThat(load(crashedAt(0)).sizeBytes()).isZero();
        assertThat(MissingRecordsMarker.read(directory)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1000, 2", "0, -1"})
    void anEmptySegmentOfACompactedLogIsMissingIfItsTimeIndexHasAnEntry(long timestampMs, long missing)
            throws IOException {
        write("0-2 2-2 4-5");
        writeTimeIndex(2, timestampMs);
        Checkpoints checkpoints = new Checkpoints(5, 0, true, true, true);

        assertThat(LogSurvey.of(directory, 0, config, checkpoints)
                        .firstMissing()
                        .orElse(-1))
                .isEqualTo(missing);
        assertThat(load(checkpoints).firstMissing().orElse(-1)).isEqualTo(missing);
    }

    @ParameterizedTest
    @CsvSource({
        "0-2, true, -1, 1",
        "0-2, true, 0, 0",
        "0-2, true, 1, 1",
        "0-2, false, 0, 0",
        "0-2, false, 1, 1",
        "0-2 2-3, false, 0, 0",
        "0-2 2-3, false, -1, 1"
    })
    void warnsIfAReindexedSegmentHasOtherRecordsThanItsTimeIndex(
            String segments, boolean clean, long differenceMs, int warnings) throws IOException {
        write(segments);
        Files.createFile(LogFiles.of(directory, 0, LogFiles.OFFSET_INDEX));
        writeTimeIndex(0, LogFixture.START_MS + differenceMs);

        try (LogCapture logged = new LogCapture(LogRebuild.class)) {
            load(clean ? new Checkpoints(2, 0, true, false, true) : crashedAt(0));

            assertThat(logged.messages())
                    .filteredOn(message -> message.contains(segment(0).toString()))
                    .hasSize(warnings);
        }
    }

    private void writeTimeIndex(long base, long timestampMs) throws IOException {
        Files.write(
                LogFiles.of(directory, base, LogFiles.TIME_INDEX),
                ByteBuffer.allocate(12).putLong(timestampMs).array());
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2"})
    void truncatesACorruptBatchOnlyFromTheRecoveryPointOn(long recoveryPoint, long end) throws IOException {
        write("0-2");
        byte[] bytes = Files.readAllBytes(segment(0));
        bytes[bytes.length - 2] ^= 1;
        Files.write(segment(0), bytes);

        assertThat(load(crashedAt(recoveryPoint)).logEnd().offset()).isEqualTo(end);
    }
}
