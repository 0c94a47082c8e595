package io.millrace.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.config.TopicConfig;
import io.millrace.log.record.RecordSlice;
import io.millrace.testkit.TestFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A log of segments 0, 45, 90 and so on up to 180, whose files somebody takes away or cuts while the node runs. */
class LostFileTest {
    private static final TopicConfig SMALL =
            TopicConfig.defaults().with("segment.bytes", "2000").with("index.interval.bytes", "300");
    private static final String SEGMENT_90 = "00000000000000000090.log";
    private static final String ACTIVE = "00000000000000000180.log";

    private final LogFixture log;

    LostFileTest(@TempDir Path home) throws IOException {
        this.log = new LogFixture(home.resolve("log"), SMALL);
    }

    @BeforeEach
    void fill() throws IOException {
        for (int i = 0; i < 40; i++) {
            log.append(5);
        }
        log.flush();
        log.restart(); // Sealed segments have no open files then.
    }

    @AfterEach
    void close() throws IOException {
        log.close();
    }

    @Test
    void nothingIsMissedWhereNothingIsMissing() throws IOException {
        log.append(5);

        log.log().corruption().checkFiles();

        assertThat(log.log().corruption().first()).isEmpty();
    }

    @Test
    void aFileThatIsGoneIsDamageFromItsFirstOffsetOn() throws IOException {
        Files.delete(file(SEGMENT_90));

        log.log().corruption().checkFiles();

        assertThat(log.log().corruption().first().orElseThrow().offset()).isEqualTo(90);
        assertThat(log.log().corruption().first().orElseThrow().describe()).contains(SEGMENT_90, "missing");
    }

    @Test
    void aFileThatIsTooShortIsDamageAsAWhole() throws IOException {
        try (FileChannel records = FileChannel.open(file(SEGMENT_90), StandardOpenOption.WRITE)) {
            records.truncate(records.size() - 1);
        }

        log.log().corruption().checkFiles();

        assertThat(log.log().corruption().first().orElseThrow().offset()).isEqualTo(90);
    }

    @Test
    void theFirstOfSeveralLostFilesCounts() throws IOException {
        Files.delete(file(SEGMENT_90));
        log.log().corruption().checkFiles();
        Files.delete(file("00000000000000000045.log"));

        log.log().corruption().checkFiles();

        assertThat(log.log().corruption().first().orElseThrow().offset()).isEqualTo(45);
    }

    @Test
    void aReadThatFailsAsksForALook() throws IOException {
        Files.delete(file(SEGMENT_90));
        boolean before = log.log().corruption().needsFileCheck();

        assertThatThrownBy(() -> log.slice(90, 1000)).isInstanceOf(IOException.class);

        assertThat(before).isFalse();
        assertThat(log.log().corruption().needsFileCheck()).isTrue();
    }

    @Test
    void readersOfALostFileHearWhichOne() throws IOException {
        Files.delete(file(SEGMENT_90));
        log.log().corruption().checkFiles();

        Outcome<RecordSlice> lost = log.log().read(90, 1000, log.log().logEnd(), true);

        assertThat(lost).isInstanceOf(Outcome.Refused.class);
        OperationError operationError = lost.error();
        assertThat(operationError.reason()).isEqualTo(OperationError.Reason.CORRUPT_MESSAGE);
        assertThat(operationError.message()).contains(SEGMENT_90);
        assertThat(log.firstBatch(135)).isEqualTo("135-139");
    }

    @Test
    void aLogIsWholeAgainOnceItIsCutWhereTheLostFileBegan() throws IOException {
        Files.delete(file(SEGMENT_90));
        log.log().corruption().checkFiles();

        log.log().truncation().truncateAtCorruption();
        log.append(5);

        assertThat(log.batchesFrom(85)).containsExactly("85-89", "90-94");
        log.log().corruption().checkFiles();
        assertThat(log.log().corruption().first()).isEmpty();
        log.restart();
        assertThat(log.log().firstMissing()).isEmpty();
        assertThat(log.batchesFrom(85)).containsExactly("85-89", "90-94");
    }

    @Test
    void theFileThatIsWrittenMayGetLostToo() throws IOException {
        log.append(5);
        Files.delete(file(ACTIVE));
        log.log().corruption().checkFiles();

        log.log().truncation().truncateAtCorruption();
        log.append(5);

        assertThat(log.log().corruption().first()).isEmpty();
        log.restart();
        assertThat(log.batchesFrom(175)).containsExactly("175-179", "180-184");
    }

    @Test
    void aDirectoryThatWasRemovedIsMadeAgain() throws IOException {
        removeTree(log.partitionDirectory());
        log.log().corruption().checkFiles();

        log.log().truncation().truncateAtCorruption();
        log.append(5);

        assertThat(log.log().corruption().first()).isEmpty();
        log.restart();
        assertThat(log.log().topicId()).isEqualTo(LogFixture.TOPIC_ID);
        assertThat(log.batchesFrom(0)).containsExactly("0-4");
    }

    @Test
    void retentionDoesNotMissAFileThatIsGone() throws IOException {
        Files.delete(file(SEGMENT_90));

        log.log().trimmer().advanceLogStart(140);
        int deleted = log.log().trimmer().applyRetention(log.log().logEnd().offset());

        assertThat(deleted).isEqualTo(3);
        assertThat(log.files()).filteredOn(name -> name.endsWith(".log")).startsWith("00000000000000000135.log");
    }

    @Test
    void aLogThatBeginsAnewWhereASegmentBeganKeepsItsFile() throws IOException {
        log.log().trimmer().advanceLogStart(50);

        log.log().truncation().truncateFullyAndStartAt(45, TestFiles.BY_LEADER);
        log.append(5);

        log.restart();
        assertThat(log.batchesFrom(45)).containsExactly("45-49");
    }

    private Path file(String name) {
        return log.partitionDirectory().resolve(name);
    }

    private static void removeTree(Path directory) throws IOException {
        try (var files = Files.walk(directory)) {
            List<Path> innermostFirst = files.sorted(Comparator.reverseOrder()).toList();
            for (Path file : innermostFirst) {
                Files.delete(file);
            }
        }
    }
}
