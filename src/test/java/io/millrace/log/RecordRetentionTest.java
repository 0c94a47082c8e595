package io.millrace.log;

import static io.millrace.log.LogFixture.START_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.RecordAmount;
import io.millrace.common.config.TopicConfig;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.testkit.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Retention of a log whose segment size the user has not chosen. */
class RecordRetentionTest {
    private static final long HOUR_MS = 3_600_000;
    private static final long OLD_MS = START_MS - 2 * HOUR_MS;
    private static final int MB = 1 << 20;
    private static final TopicConfig ONE_HOUR = TopicConfig.defaults().with("retention.ms", "" + HOUR_MS);

    private final LogFixture fixture;

    RecordRetentionTest(@TempDir Path directory) throws IOException {
        fixture = new LogFixture(directory, ONE_HOUR);
    }

    @AfterEach
    void close() throws IOException {
        fixture.close();
    }

    @RepeatedTest(5)
    void deletesExactlyTheLeadingExpiredRecordsThatThePlanNames(RepetitionInfo repetition) throws IOException {
        Random random = Seeds.random("RecordRetentionTest", repetition.getCurrentRepetition());
        List<Long> timestamps = new ArrayList<>();
        int start = 0;
        for (int round = 0; round < 60; round++) {
            for (int batches = random.nextInt(8); batches > 0; batches--) {
                long nowMs = fixture.clock.nowMs();
                long[] batch = random.longs(1 + random.nextInt(9), nowMs - 2 * HOUR_MS, nowMs)
                        .toArray();
                append(RecordBatchBuilder.uncompressed(), batch);
                for (long timestampMs : batch) {
                    timestamps.add(timestampMs);
                }
            }
            fixture.clock.advanceMs(random.nextLong(HOUR_MS / 4));
            while (start < timestamps.size() && fixture.clock.nowMs() - timestamps.get(start) > HOUR_MS) {
                start++;
            }

            long planned = fixture.log().lookup().retainedFrom(ONE_HOUR, timestamps.size());

            assertThat(retain()).isEqualTo(planned).isEqualTo(start);
            if (random.nextInt(20) == 0) {
                fixture.restart();
            }
        }
    }

    @Test
    void keepsTheSizeLimitAndLittleMore() throws IOException {
        fixture.config(ONE_HOUR.with("retention.bytes", "" + 4 * MB));
        int batchBytes = fixture.batch(1, 10_000).remaining();
        for (int batch = 0; batch < 2_000; batch++) {
            fixture.append(fixture.batch(1, 10_000));
        }

        long keptBytes = (2_000 - retain()) * batchBytes;

        assertThat(keptBytes).isBetween(4L * MB, 4L * MB + batchBytes);
        assertThat(fixture.log().sizeBytes()).isLessThanOrEqualTo(5L * MB);
    }

    @Test
    void appliesALoweredSizeLimitWithinASegment() throws IOException {
        int batchBytes = fixture.batch(1, 1_000).remaining();
        for (int batch = 0; batch < 100; batch++) {
            fixture.append(fixture.batch(1, 1_000));
        }

        for (int kept = 100; kept >= 0; kept--) {
            fixture.config(ONE_HOUR.with("retention.bytes", "" + kept * batchBytes));

            assertThat(retain()).isEqualTo(100 - kept);
        }
    }

    @Test
    void deletesOnlyWholeSegmentsOfAChosenSize() throws IOException {
        fixture.config(ONE_HOUR.with("segment.bytes", "1073741824"));
        append(RecordBatchBuilder.uncompressed(), OLD_MS, START_MS);

        assertThat(retain()).isZero();
        assertThat(fixture.log().segmentCount()).isOne();
    }

    @Test
    void keepsTheRecordsOfATopicThatIsOnlyCompacted() throws IOException {
        append(RecordBatchBuilder.uncompressed(), OLD_MS, START_MS);

        fixture.config(ONE_HOUR.with("cleanup.policy", "compact").with("retention.bytes", "0"));
        long onlyCompacted = retain();
        fixture.config(ONE_HOUR.with("cleanup.policy", "compact,delete"));

        assertThat(onlyCompacted).isZero();
        assertThat(retain()).isOne();
    }

    @Test
    void keepsAFutureRecordAndAllAfterIt() throws IOException {
        append(RecordBatchBuilder.uncompressed(), OLD_MS, START_MS + HOUR_MS / 2, OLD_MS);
        append(RecordBatchBuilder.uncompressed(), OLD_MS);
        fixture.clock.advanceMs(HOUR_MS);

        assertThat(retain()).isOne();
    }

    @Test
    void keepsHeldAndUncommittedRecords() throws IOException {
        append(RecordBatchBuilder.uncompressed(), OLD_MS, OLD_MS, OLD_MS, START_MS);

        fixture.log().trimmer().applyRetention(4, 0, (expired, nowMs) -> 0);
        long held = fixture.log().logStartOffset();
        fixture.log().trimmer().applyRetention(2);

        assertThat(held).isZero();
        assertThat(fixture.log().logStartOffset()).isEqualTo(2);
    }

    @Test
    void keepsAnOpenTransaction() throws IOException {
        append(RecordBatchBuilder.uncompressed(), OLD_MS);
        RecordBatchBuilder open = RecordBatchBuilder.uncompressed()
                .baseOffset(1)
                .leaderEpoch(0)
                .producer(7, (short) 0, 0)
                .transactional();
        fixture.log().append(LogFixture.direct(open.append(OLD_MS, null, null).build()), 0, AppendOrigin.REPLICATION);
        append(RecordBatchBuilder.uncompressed(), START_MS);

        assertThat(retain()).isOne();
        assertThat(fixture.log().logEnd().offset()).isEqualTo(3);
    }

    @Test
    void keepsRecordsWithoutATimestamp() throws IOException {
        append(RecordBatchBuilder.uncompressed(), OLD_MS);
        append(RecordBatchBuilder.uncompressed(), -1);
        append(RecordBatchBuilder.uncompressed(), START_MS);

        assertThat(retain()).isOne();
    }

    @Test
    void removesTheFilesOfABusyLogSoonAfterTheirRecordsExpire() throws IOException {
        for (int minute = 0; minute < 300; minute += 5) {
            append(RecordBatchBuilder.uncompressed(), fixture.clock.nowMs());
            fixture.clock.advanceMs(300_000);
            retain();
        }

        long firstOnDisk = fixture.log().lookup().segments().get(0).baseOffset();

        assertThat(fixture.log().logStartOffset() - firstOnDisk).isLessThanOrEqualTo(4);
    }

    @Test
    void labelsACountBeyondItsBudgetAsAnEstimate() throws IOException {
        for (int batch = 0; batch < 100; batch++) {
            fixture.append(5);
        }

        RecordAmount exact = fixture.log().lookup().count(3, 498, RecordCounter.BUDGET_BYTES);
        RecordAmount estimate = fixture.log().lookup().count(3, 498, 1_000);

        assertThat(RecordAmount.describe(exact.records(), exact.estimated())).isEqualTo("495 records");
        assertThat(RecordAmount.describe(estimate.records(), estimate.estimated()))
                .isEqualTo("about 495 records");
    }

    private long retain() throws IOException {
        fixture.log().trimmer().applyRetention(fixture.log().logEnd().offset());
        return fixture.log().logStartOffset();
    }

    private void append(RecordBatchBuilder builder, long... timestampsMs) throws IOException {
        for (long timestampMs : timestampsMs) {
            builder.append(timestampMs, null, LogFixture.bytes("v".repeat(300)));
        }
        fixture.append(LogFixture.direct(builder.build()));
    }
}
