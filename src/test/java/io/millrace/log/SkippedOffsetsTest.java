package io.millrace.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.config.TopicConfig;
import io.millrace.log.file.LogFiles;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.log.producer.SkippedOffsets;
import io.millrace.log.record.ControlRecord;
import io.millrace.testkit.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SkippedOffsetsTest {
    private final Path home;
    private final LogFixture fixture;

    SkippedOffsetsTest(@TempDir Path home) throws IOException {
        this.home = home;
        this.fixture = new LogFixture(home.resolve("log"), TopicConfig.defaults());
    }

    @AfterEach
    void close() throws IOException {
        fixture.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void outliveTheirRecordsAndARestart(boolean killed) throws IOException {
        begin(1);
        begin(2);
        fixture.append(1);
        end(1, ControlRecord.Type.ABORT);
        end(2, ControlRecord.Type.COMMIT);
        fixture.flush();
        fixture.log().trimmer().advanceLogStart(7);
        begin(3);
        end(3, ControlRecord.Type.ABORT);
        fixture.flush();

        if (killed) {
            fixture.crash(home.resolve("copy"), directory -> {});
        } else {
            fixture.restart();
        }

        assertThat(skipped()).containsExactly(0L, 1L, 5L, 6L, 7L, 8L, 9L);
    }

    @Test
    void includeATransactionThatIsAbortedAfterARestart() throws IOException {
        begin(1);
        fixture.append(1);
        fixture.restart();

        end(1, ControlRecord.Type.ABORT);

        assertThat(skipped()).containsExactly(0L, 1L, 3L);
    }

    @Test
    void withoutAValidFileAnyEarlierOffsetMayBeSkipped() throws IOException {
        fixture.append(1);
        begin(1);
        end(1, ControlRecord.Type.ABORT);

        fixture.restart(directory -> Files.write(directory.resolve(LogFiles.SKIPPED_OFFSETS), new byte[40]));

        fixture.append(1);

        assertThat(skipped()).containsExactly(0L, 1L, 2L, 3L);
    }

    @Test
    void aLogWithoutTransactionsHasNone() throws IOException {
        fixture.append(3);
        fixture.restart();

        begin(1);
        end(1, ControlRecord.Type.COMMIT);

        assertThat(skipped()).containsExactly(5L);
    }

    @Test
    void areNeverUndercountedFarBehindTheLogEnd() throws IOException {
        Random random = Seeds.random("SkippedOffsetsTest", 1);
        BitSet expected = new BitSet();
        int end = 0;
        int restartedAt = 0;
        for (long producerId = 1; end < 600_000; producerId++) {
            int records = 1 + random.nextInt(5_000);
            boolean aborts = random.nextBoolean();
            append(TransactionTwin.records(producerId, (short) 0, 0, records), AppendOrigin.VERIFIED_CLIENT);
            end(producerId, aborts ? ControlRecord.Type.ABORT : ControlRecord.Type.COMMIT);
            expected.set(aborts ? end : end + records, end + records + 1);
            end += records + 1;
            if (producerId == 20) {
                fixture.restart();
                restartedAt = end;
            }
        }

        fixture.restart();

        SkippedOffsets skipped = fixture.log().producers().skippedOffsets();
        assertThat(skipped.maxCount(0, end - 1)).isEqualTo(expected.cardinality());
        assertThat(skipped.maxCount(0, restartedAt - 1))
                .isEqualTo(expected.get(0, restartedAt).cardinality());
        for (int left = 1_000; left > 0; left--) {
            int first = random.nextInt(end);
            int last = first + random.nextInt(Math.min(30_000, end - first));
            long actual = expected.get(first, last + 1).cardinality();
            assertThat(skipped.maxCount(first, last)).isBetween(actual, actual + 2 * 8_192);
        }
    }

    @Test
    void includeEveryBatchOfALongAbortedTransaction() throws IOException {
        for (int sequence = 0; sequence < 1_100; sequence++) {
            append(TransactionTwin.records(1, (short) 0, sequence, 1), AppendOrigin.VERIFIED_CLIENT);
            fixture.append(1);
        }

        end(1, ControlRecord.Type.ABORT);

        assertThat(skipped())
                .containsAll(LongStream.range(0, 1_100).mapToObj(n -> 2 * n).toList());
    }

    private List<Long> skipped() {
        return LongStream.range(0, fixture.log().logEnd().offset())
                .filter(offset -> fixture.log().producers().skippedOffsets().maxCount(offset, offset) > 0)
                .boxed()
                .toList();
    }

    private void begin(long producerId) throws IOException {
        append(TransactionTwin.records(producerId, (short) 0, 0, 2), AppendOrigin.VERIFIED_CLIENT);
    }

    private void end(long producerId, ControlRecord.Type outcome) throws IOException {
        append(TransactionTwin.marker(producerId, (short) 1, outcome, 0), AppendOrigin.BUMPED_MARKER);
    }

    private void append(ByteBuffer batch, AppendOrigin origin) throws IOException {
        assertThat(fixture.log().append(batch, 0, origin)).isInstanceOf(AppendOutcome.Appended.class);
    }
}
