package io.millrace.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TimestampOffset;
import io.millrace.common.UnreadRecords;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.log.record.RecordSlice;
import io.millrace.log.segment.LogSegment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RetentionTest {
    private static final TopicConfig SMALL = TopicConfig.defaults().with("segment.bytes", "2000");
    private static final TopicConfig TIERED = TopicConfig.of(
            BrokerConfig.defaults()
                    .with("remote.log.storage.system.enable", "true")
                    .with("remote.store.bucket", "records"),
            Map.of("segment.bytes", "2000"));

    private LogFixture fixture;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        fixture = new LogFixture(directory, SMALL);
        for (int i = 0; i < 40; i++) {
            fixture.append(5);
        }
    }

    @AfterEach
    void close() throws IOException {
        fixture.close();
    }

    @Test
    void keepsWhatTheSizeAllows() throws IOException {
        fixture.config(SMALL.with("retention.bytes", "4500"));

        int deleted = fixture.log().trimmer().applyRetention(200);

        assertThat(deleted).isEqualTo(2);
        assertThat(fixture.log().logStartOffset()).isEqualTo(90);
        assertThat(fixture.log().sizeBytes()).isBetween(4500L, 4500L + 2000L);
    }

    @Test
    void leavesNoFilesOfSegmentsThatAreGone(@TempDir Path directory) throws IOException {
        try (LogFixture written = new LogFixture(directory, SMALL.with("retention.bytes", "4500"))) {
            for (int i = 0; i < 40; i++) {
                written.append(5);
                written.log().trimmer().applyRetention(written.log().logEnd().offset());
            }
            long start = written.log().logStartOffset();

            try (Stream<Path> files = Files.walk(directory)) {
                assertThat(files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".snapshot")))
                        .isNotEmpty()
                        .allSatisfy(name -> assertThat(Long.parseLong(name.substring(0, 20)))
                                .isGreaterThanOrEqualTo(start));
            }
        }
    }

    @Test
    void dropsEverythingWhenAllOfItIsOld() throws IOException {
        fixture.clock.advanceMs(8 * 24 * 3_600_000L);

        fixture.log().trimmer().applyRetention(200);

        assertThat(fixture.log().logStartOffset()).isEqualTo(200);
        assertThat(fixture.log().logEnd().offset()).isEqualTo(200);
        assertThat(fixture.append(1).baseOffset()).isEqualTo(200);
    }

    @Test
    void keepsWhatIsNotBelowTheHighWatermark() throws IOException {
        fixture.clock.advanceMs(8 * 24 * 3_600_000L);

        fixture.log().trimmer().applyRetention(100);

        assertThat(fixture.log().logStartOffset()).isEqualTo(90);
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete", ""})
    void keepsWhatTheObjectStoreDoesNotHave(String policy) throws IOException {
        fixture.config(TIERED.with("cleanup.policy", policy)
                .with("remote.storage.enable", "true")
                .with("local.retention.ms", "1000"));
        fixture.clock.advanceMs(5_000);

        int nothingCopied = fixture.log().trimmer().applyRetention(200, 0);
        int halfCopied = fixture.log().trimmer().applyRetention(200, 100);

        assertThat(nothingCopied).isZero();
        assertThat(halfCopied).isEqualTo(2);
        assertThat(fixture.log().logStartOffset()).isEqualTo(90);
    }

    @Test
    void aFutureTimestampDoesNotHoldUploadedSegmentsOnTheDisk() throws IOException {
        TopicConfig tiered = TIERED.with("remote.storage.enable", "true")
                .with("local.retention.ms", "1000")
                .with("remote.copy.lag.ms", "1000");
        // The records are from a clock that is a year ahead of the node.
        fixture.clock.advanceMs(-365 * 86_400_000L);
        for (LogSegment segment : fixture.log().components().state().segments().list()) {
            Files.setLastModifiedTime(segment.records().path(), FileTime.fromMillis(fixture.clock.nowMs() - 5_000));
        }

        fixture.config(SMALL.with("retention.ms", "1000"));
        int withoutTiering = fixture.log().trimmer().applyRetention(200);
        fixture.config(tiered);
        long dueEnd = fixture.log().uploadableEndOffset(fixture.clock.nowMs());
        fixture.log().trimmer().applyRetention(200, 100);

        assertThat(withoutTiering).isZero();
        assertThat(dueEnd).isEqualTo(180);
        assertThat(fixture.log().logStartOffset()).isEqualTo(90);
    }

    @Test
    void sealsAnOldSegmentSoThatItIsCopied() throws IOException {
        fixture.config(TIERED.with("remote.storage.enable", "true").with("local.retention.ms", "1000"));
        fixture.flush();
        fixture.clock.advanceMs(5_000);

        fixture.log().trimmer().applyRetention(200, 0);
        fixture.log().trimmer().applyRetention(200, 200);

        assertThat(fixture.log().logStartOffset()).isEqualTo(200);
        assertThat(fixture.log().flushedEnd()).isEqualTo(fixture.log().logEnd());
    }

    @Test
    void keepsEverythingForItsWholeTimeWhereNothingIsCopiedAnyMore() throws IOException {
        fixture.config(TIERED.with("remote.storage.enable", "true")
                .with("remote.log.copy.disable", "true")
                .with("local.retention.ms", "1000"));
        fixture.clock.advanceMs(5_000);

        assertThat(fixture.log().trimmer().applyRetention(200, Long.MAX_VALUE)).isZero();
    }

    @Test
    void copiesSegmentsThatAreOldOrHaveEnoughBehindThem() throws IOException {
        TopicConfig tiered = TIERED.with("remote.storage.enable", "true").with("remote.copy.lag.ms", "1000");
        long now = fixture.clock.nowMs();
        fixture.config(tiered);
        assertThat(fixture.log().uploadableEndOffset(now)).isZero();
        assertThat(fixture.log().uploadableEndOffset(now + 1_000)).isGreaterThan(150);

        fixture.config(tiered.with("remote.copy.lag.bytes", "4500"));

        assertThat(fixture.log().uploadableEndOffset(now)).isBetween(45L, 150L);
    }

    @Test
    void dropsSegmentsBelowTheLogStart() throws IOException {
        fixture.log().trimmer().advanceLogStart(100);

        assertThat(fixture.log().trimmer().applyRetention(200)).isEqualTo(2);

        assertThat(fixture.log().logStartOffset()).isEqualTo(100);
        assertThat(fixture.batchesFrom(100)).startsWith("100-104");
    }

    /** Who deletes all records of a topic wants the room. */
    @Test
    void givesUpTheLastSegmentTooWhenEveryRecordIsDeleted() throws IOException {
        fixture.log().trimmer().advanceLogStart(200);
        int segments = fixture.log().lookup().segments().size();

        assertThat(fixture.log().trimmer().applyRetention(200)).isEqualTo(segments);

        assertThat(fixture.log().logStartOffset()).isEqualTo(200);
        assertThat(fixture.log().trimmer().applyRetention(200)).isZero();
        fixture.append(3);
        fixture.restart();
        assertThat(fixture.batchesFrom(200)).startsWith("200-202");
    }

    @Test
    void removesFilesAfterTheDelayWhileAReaderKeepsItsSlice() throws IOException {
        RecordSlice slice = fixture.slice(0, 1 << 20);
        fixture.config(SMALL.with("retention.bytes", "5000").with("file.delete.delay.ms", "1000"));
        fixture.log().trimmer().applyRetention(200);
        assertThat(fixture.files()).contains("00000000000000000000.log.deleted");

        fixture.clock.advanceMs(1001);
        fixture.manager().deleteExpiredFiles();

        assertThat(fixture.files()).noneMatch(name -> name.matches("\\d+\\..*\\.deleted"));
        ByteBuffer bytes = ByteBuffer.allocate(slice.sizeBytes());
        assertThat(slice.read(bytes, 0)).isPositive();
        slice.close();
    }

    @Test
    void startsWhereItDidAfterARestart() throws IOException {
        fixture.log().trimmer().advanceLogStart(102);

        fixture.restart();

        assertThat(fixture.log().logStartOffset()).isEqualTo(102);
    }

    @Test
    void findsRecordsByTime() throws IOException {
        fixture.clock.advanceMs(1000);
        fixture.append(3);
        fixture.clock.advanceMs(1000);
        fixture.append(3);

        assertThat(fixture.log().lookup().offsetForTimestamp(LogFixture.START_MS + 500))
                .contains(new TimestampOffset(LogFixture.START_MS + 1000, 200, 0));
        assertThat(fixture.log().lookup().offsetForTimestamp(0))
                .contains(new TimestampOffset(LogFixture.START_MS, 0, 0));
        assertThat(fixture.log().lookup().offsetForTimestamp(LogFixture.START_MS + 2001))
                .isEmpty();
        assertThat(fixture.log().lookup().maxTimestamp())
                .contains(new TimestampOffset(LogFixture.START_MS + 2000, 203, 0));
    }

    @Test
    void knowsHowOldUnreadRecordsAreAndHowMuchIsBehindThem() throws IOException {
        fixture.clock.advanceMs(1000);
        fixture.append(3);

        UnreadRecords oldest = fixture.log().lookup().unreadFrom(0, 203).orElseThrow();
        UnreadRecords newest = fixture.log().lookup().unreadFrom(201, 203).orElseThrow();

        assertThat(oldest.timestampMs()).isEqualTo(LogFixture.START_MS);
        assertThat(oldest.segmentTimestampMs()).isEqualTo(LogFixture.START_MS);
        assertThat(oldest.bytesAfterSegment())
                .isBetween(fixture.log().sizeBytes() - 2000, fixture.log().sizeBytes() - 1);
        assertThat(newest.timestampMs()).isEqualTo(LogFixture.START_MS + 1000);
        assertThat(newest.bytesAfterSegment()).isZero();
        assertThat(fixture.log().lookup().unreadFrom(203, 203)).isEmpty();
    }
}
