package io.millrace.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.config.TopicConfig;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.log.record.RecordBatch;
import io.millrace.testkit.TestFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A follower's log, whose offsets the leader has chosen. Compaction can leave gaps of any length in them. */
class SparseOffsetsTest {
    private static final long FAR = 3L << 30;
    private static final TopicConfig COMPACTED =
            TopicConfig.defaults().with("cleanup.policy", "compact").with("index.interval.bytes", "0");

    private LogFixture fixture;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        fixture = new LogFixture(directory, COMPACTED);
    }

    @AfterEach
    void close() throws IOException {
        fixture.close();
    }

    @Test
    void emptyLogAcceptsFirstBatchBeyondTheRangeOfItsSegment(@TempDir Path copy) throws IOException {
        replicate(FAR);
        fixture.flush();

        fixture.crash(copy, directory -> {});

        assertThat(fixture.batchesFrom(0)).containsExactly(batchAt(FAR));
        assertThat(fixture.log().firstMissing()).isEmpty();
    }

    @Test
    void recoversSegmentsThatAreFarApart(@TempDir Path copy) throws IOException {
        replicate(0, Integer.MAX_VALUE - 1, FAR, 2 * FAR);
        fixture.flush();

        fixture.crash(copy, directory -> {});

        assertThat(fixture.batchesFrom(0))
                .containsExactly(batchAt(0), batchAt(Integer.MAX_VALUE - 1), batchAt(FAR), batchAt(2 * FAR));
        assertThat(fixture.log().firstMissing()).isEmpty();
    }

    @Test
    void readInGapReturnsTheNextBatch() throws IOException {
        replicate(0, 2, 50, FAR);

        assertThat(fixture.firstBatch(4)).isEqualTo(batchAt(50));
        assertThat(fixture.firstBatch(52)).isEqualTo(batchAt(FAR));
        assertThat(fixture.firstBatch(FAR - 1)).isEqualTo(batchAt(FAR));
    }

    @Test
    void truncatesToOffsetsInGaps() throws IOException {
        replicate(0, 2, 50, FAR);

        fixture.log().truncation().truncateTo(FAR - 1, TestFiles.BY_LEADER);
        replicate(FAR - 1);
        fixture.log().truncation().truncateTo(20, TestFiles.BY_LEADER);
        replicate(20);

        assertThat(fixture.batchesFrom(0)).containsExactly(batchAt(0), batchAt(2), batchAt(20));
    }

    @Test
    void logEndInAGapSurvivesARestart(@TempDir Path copy) throws IOException {
        replicate(0, 2, 50);
        fixture.flush();

        fixture.log().truncation().truncateTo(20, TestFiles.BY_LEADER);
        fixture.crash(copy, directory -> {});

        assertThat(fixture.log().logEnd().offset()).isEqualTo(20);
        assertThat(fixture.log().firstMissing()).isEmpty();
    }

    @Test
    void rejectsBatchesThatOverlapTheLogOrPrecedeItsStart() throws IOException {
        fixture.log().truncation().truncateFullyAndStartAt(10, TestFiles.BY_LEADER);
        AppendOutcome beforeStart = appendAt(9, 20);
        replicate(10);

        AppendOutcome overlapping = appendAt(11, 20);

        for (AppendOutcome outcome : new AppendOutcome[] {beforeStart, overlapping}) {
            assertThat(((AppendOutcome.Rejected) outcome).error().reason()).isEqualTo(Reason.OFFSET_OUT_OF_RANGE);
        }
        assertThat(fixture.batchesFrom(10)).containsExactly(batchAt(10));
    }

    @Test
    void sizeLimitsThatWereLoweredDoNotStopReplication() throws IOException {
        fixture.config(COMPACTED.with("segment.bytes", "1000").with("max.message.bytes", "500"));
        replicate(0);

        AppendOutcome outcome = appendAt(2, 1000);

        assertThat(outcome).isInstanceOf(AppendOutcome.Appended.class);
        replicate(4);
        assertThat(fixture.batchesFrom(0)).containsExactly(batchAt(0), batchAt(2), batchAt(4));
    }

    private void replicate(long... baseOffsets) throws IOException {
        for (long baseOffset : baseOffsets) {
            assertThat(appendAt(baseOffset, 20)).isInstanceOf(AppendOutcome.Appended.class);
        }
    }

    private AppendOutcome appendAt(long baseOffset, int valueBytes) throws IOException {
        ByteBuffer bytes = fixture.batch(2, valueBytes);
        RecordBatch batch = new RecordBatch().wrap(bytes, 0);
        batch.baseOffset(baseOffset);
        batch.leaderEpoch(0);
        return fixture.log().append(bytes, 0, AppendOrigin.REPLICATION);
    }

    private static String batchAt(long baseOffset) {
        return baseOffset + "-" + (baseOffset + 1);
    }
}
