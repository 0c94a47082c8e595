package io.millrace.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.AbortedTransaction;
import io.millrace.common.Outcome;
import io.millrace.common.config.TopicConfig;
import io.millrace.log.LogFixture.Damage;
import io.millrace.log.file.DestructionReason;
import io.millrace.log.file.LogFiles;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.log.record.ControlRecord;
import io.millrace.log.recovery.MissingRecords;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The logs may have gaps, so their offsets prove nothing. The sealed segments of a filled log start at 0, 2 and 4. */
class SegmentManifestTest {
    private static final TopicConfig COMPACTED = TopicConfig.defaults().with("cleanup.policy", "compact");
    private static final long PRODUCER = 7;

    private final Path home;
    private final LogFixture fixture;
    private int crashes;

    SegmentManifestTest(@TempDir Path home) throws IOException {
        this.home = home;
        this.fixture = new LogFixture(home.resolve("log"), COMPACTED);
    }

    @AfterEach
    void close() throws IOException {
        fixture.close();
    }

    @ParameterizedTest
    @CsvSource({"0, true", "2, true", "4, true", "0, false", "2, false", "4, false"})
    void reportsASegmentThatWasRemovedWithItsIndexes(long base, boolean killed) throws IOException {
        fill(fixture);

        restart(killed, directory -> remove(directory, base));

        assertThat(fixture.log().firstMissing()).hasValue(base);
        assertThat(fixture.log().logEnd().offset()).isEqualTo(7);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void setsAsideASegmentOfAnotherLogWithTheSameOffsetsAndSize(boolean killed) throws IOException {
        fill(fixture);
        Path other = otherLog();

        restart(killed, directory -> copy(other, directory, 2));

        assertThat(fixture.log().firstMissing()).hasValue(2);
        assertThat(fixture.batchesFrom(0)).containsExactly("0-0", "1-1", "4-4", "5-5", "6-6");
        assertThat(LogFiles.of(fixture.partitionDirectory().resolveSibling("orders-0.1-stray"), 2, LogFiles.RECORDS))
                .hasSameBinaryContentAs(LogFiles.of(other, 2, LogFiles.RECORDS));
    }

    @Test
    void setsAsideACopyFromBeforeACompaction() throws Exception {
        fill(fixture);
        Path older = home.resolve("older");
        LogFixture.copyTree(fixture.partitionDirectory(), older);
        SegmentSwap swap = fixture.log().swap();
        CleanedSegment cleaned =
                swap.begin(swap.cleanable(fixture.log().logEnd()).subList(0, 1));
        byte[] records = Files.readAllBytes(LogFiles.of(older, 0, LogFiles.RECORDS));
        cleaned.append(ByteBuffer.wrap(Arrays.copyOf(records, records.length / 2)));
        cleaned.finish();
        assertThat(swap.replace(cleaned, 0)).isTrue();

        restart(true, directory -> copy(older, directory, 0));

        assertThat(fixture.log().firstMissing()).hasValue(0);
        assertThat(fixture.log().logStartOffset()).isEqualTo(2);
    }

    @Test
    void theScanFindsASegmentThatWasReplacedAtRuntime() throws IOException {
        fill(fixture);
        Path other = otherLog();
        fixture.restart();
        Files.write(
                LogFiles.of(fixture.partitionDirectory(), 2, LogFiles.RECORDS),
                Files.readAllBytes(LogFiles.of(other, 2, LogFiles.RECORDS)));

        LogScrub scrub = fixture.log().corruption().scrub(true);
        scrub.step(1 << 20);
        scrub.step(1 << 20);

        assertThat(fixture.log().corruption().first().orElseThrow().offset()).isEqualTo(2);
        assertThat(fixture.log().read(2, 1000, fixture.log().logEnd(), true)).isNotInstanceOf(Outcome.Done.class);
    }

    @Test
    void trustsTheSegmentsAfterAnotherProgramHasOpenedTheLog() throws IOException {
        fill(fixture);
        Path other = otherLog();

        fixture.restart(directory -> {
            for (String name : fixture.files()) {
                if (name.endsWith(".deleted")) { // As Kafka and earlier versions do first.
                    Files.delete(directory.resolve(name));
                }
            }
            copy(other, directory, 2);
        });
        assertThat(fixture.log().firstMissing()).isEmpty();

        restart(true, directory -> remove(directory, 2));
        assertThat(fixture.log().firstMissing()).hasValue(2);
    }

    @Test
    void ignoresAManifestThatEndsAtAnyByte() throws IOException {
        fill(fixture);
        byte[] manifest = Files.readAllBytes(fixture.partitionDirectory().resolve(LogFiles.SEGMENT_MANIFEST));

        for (int length = 0; length < manifest.length; length++) {
            byte[] torn = Arrays.copyOf(manifest, length);
            fixture.restart(directory -> Files.write(directory.resolve(LogFiles.SEGMENT_MANIFEST), torn));

            assertThat(fixture.log().firstMissing()).isEmpty();
            assertThat(fixture.partitionDirectory().resolve(LogFiles.SEGMENT_MANIFEST))
                    .hasBinaryContent(manifest);
        }
    }

    @Test
    void acceptsOtherRecordsAfterATruncation() throws IOException {
        fill(fixture);
        fixture.log().truncation().truncateTo(3, new DestructionReason.Refetch(3));
        fill(fixture);

        restart(true, directory -> {});

        assertThat(fixture.log().firstMissing()).isEmpty();
        assertThat(fixture.batchesFrom(0)).hasSize(10);
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void keepsATransactionAbortedAfterTheLossOfItsMarker(boolean killed, boolean sealed) throws IOException {
        abortAcrossSegments(sealed);

        restart(killed, directory -> remove(directory, 1));
        fixture.log().corruption().recordGap(1);
        fixture.log().truncation().acceptGap();
        transaction(1, ControlRecord.Type.COMMIT);

        assertFirstTransactionIsAborted();
        restart(true, directory -> {});
        assertFirstTransactionIsAborted();
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void rebuildsALostTransactionIndex(boolean killed, boolean sealed) throws IOException {
        abortAcrossSegments(sealed);

        restart(killed, directory -> Files.delete(LogFiles.of(directory, 1, LogFiles.TRANSACTION_INDEX)));

        assertFirstTransactionIsAborted();
        assertThat(fixture.log().firstMissing()).isEmpty();
    }

    @Test
    void failsReadsWhoseTransactionIndexWasRemovedAtRuntime() throws IOException {
        abortAcrossSegments(true);
        fixture.restart();

        Files.delete(LogFiles.of(fixture.partitionDirectory(), 1, LogFiles.TRANSACTION_INDEX));

        assertThatThrownBy(() -> fixture.log().abortedTransactions(0, 1)).hasMessageContaining(".txnindex");
        fixture.log().corruption().checkFiles();
        assertThat(fixture.log().corruption().first().orElseThrow().offset()).isEqualTo(1);
    }

    @Test
    void aReplicaTruncatesTheRestoredMarkersBeforeItFetchesAgain() throws IOException {
        abortAcrossSegments(true);
        fixture.restart(directory -> remove(directory, 1));

        MissingRecords.prepareRefetch(fixture.log(), 1);
        fixture.log().truncation().truncateAtCorruption();

        assertThat(fixture.batchesFrom(0)).containsExactly("0-0");
        assertThat(fixture.log().firstUnstable()).isPresent();
    }

    @Test
    void acceptsTheOriginalInPlaceOfTheRestoredMarkers() throws IOException {
        abortAcrossSegments(true);
        Path original = home.resolve("original");
        LogFixture.copyTree(fixture.partitionDirectory(), original);
        fixture.restart(directory -> remove(directory, 1));

        fixture.restart(directory -> copy(original, directory, 1));

        assertThat(fixture.batchesFrom(0)).containsExactly("0-0", "1-1", "2-2", "3-3");
        assertFirstTransactionIsAborted();
    }

    /** Offset 0 is aborted by the marker at offset 2, in the segment that starts at 1. */
    private void abortAcrossSegments(boolean sealed) throws IOException {
        append(TransactionTwin.records(PRODUCER, (short) 0, 0, 1), AppendOrigin.VERIFIED_CLIENT);
        roll(fixture);
        fixture.append(1);
        append(TransactionTwin.marker(PRODUCER, (short) 1, ControlRecord.Type.ABORT, 0), AppendOrigin.BUMPED_MARKER);
        if (sealed) {
            roll(fixture);
            fixture.append(1);
        }
        fixture.flush();
        fixture.log().components().state().takeProducerSnapshot();
    }

    private void transaction(int epoch, ControlRecord.Type outcome) throws IOException {
        append(TransactionTwin.records(PRODUCER, (short) epoch, 0, 1), AppendOrigin.VERIFIED_CLIENT);
        append(TransactionTwin.marker(PRODUCER, (short) (epoch + 1), outcome, 0), AppendOrigin.BUMPED_MARKER);
    }

    private void append(ByteBuffer batch, AppendOrigin origin) throws IOException {
        assertThat(fixture.log().append(batch, 0, origin)).isInstanceOf(AppendOutcome.Appended.class);
    }

    private void assertFirstTransactionIsAborted() throws IOException {
        List<AbortedTransaction> aborted = fixture.log().abortedTransactions(0, Long.MAX_VALUE);
        assertThat(aborted).extracting(AbortedTransaction::firstOffset).containsExactly(0L);
        assertThat(aborted).extracting(AbortedTransaction::lastOffset).containsExactly(2L);
        assertThat(fixture.batchesFrom(0)).contains("2-2");
    }

    private void restart(boolean killed, Damage damage) throws IOException {
        if (killed) {
            fixture.crash(home.resolve("crash" + crashes++), damage);
        } else {
            fixture.restart(damage);
        }
    }

    private Path otherLog() throws IOException {
        try (LogFixture other = new LogFixture(home.resolve("other"), COMPACTED)) {
            other.clock.advanceMs(1_000);
            fill(other);
            return other.partitionDirectory();
        }
    }

    private static void fill(LogFixture log) throws IOException {
        for (int record = 1; record <= 7; record++) {
            log.clock.advanceMs(1);
            log.append(1);
            if (record % 2 == 0) {
                roll(log);
            }
        }
        log.flush();
    }

    private static void roll(LogFixture log) throws IOException {
        log.log().components().roller().rollNow();
    }

    private static void remove(Path directory, long base) throws IOException {
        for (String suffix : LogFiles.SEGMENT_SUFFIXES) {
            Files.deleteIfExists(LogFiles.of(directory, base, suffix));
        }
    }

    private static void copy(Path from, Path to, long base) throws IOException {
        for (String suffix : LogFiles.SEGMENT_SUFFIXES) {
            if (Files.exists(LogFiles.of(from, base, suffix))) {
                Files.copy(
                        LogFiles.of(from, base, suffix),
                        LogFiles.of(to, base, suffix),
                        StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }
}
