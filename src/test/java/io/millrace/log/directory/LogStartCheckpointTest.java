package io.millrace.log.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.log.LogFixture;
import io.millrace.log.PartitionLog;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.testkit.ManualClock;
import io.millrace.testkit.TestFiles;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogStartCheckpointTest {
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final int RECORDS = 20;

    private final ManualClock clock = new ManualClock(1_000_000);
    private Path home;
    private LogManager manager;
    private PartitionLog log;

    @BeforeEach
    void fill(@TempDir Path directory) throws IOException {
        home = directory;
        manager = open(home.resolve("before"));
        log = manager.create(PARTITION, new TopicId(1, 2), TopicConfig.defaults());
        append(RECORDS);
    }

    @AfterEach
    void close() throws IOException {
        manager.close();
    }

    private LogManager open(Path at) throws IOException {
        BrokerConfig config = BrokerConfig.defaults().with("log.dirs", at.toString());
        return LogManager.open(config, topic -> TopicConfig.defaults(), clock);
    }

    private void append(int records) throws IOException {
        for (int i = 0; i < records; i++) {
            log.append(LogFixture.batch(1, 10, clock.nowMs()), 0, AppendOrigin.CLIENT);
        }
    }

    /** Leaves the files as {@code kill -9} would, and opens them again. */
    private void crash() throws IOException {
        LogFixture.copyTree(home.resolve("before"), home.resolve("after"));
        manager.close();
        manager = open(home.resolve("after"));
        log = manager.log(PARTITION).orElseThrow();
    }

    @Test
    void aRecordedLogStartOutlivesACrash() throws IOException {
        log.trimmer().advanceLogStart(12);
        long before = log.durableLogStart();

        log.checkpointLogStarts();

        assertThat(before).isZero();
        assertThat(log.durableLogStart()).isEqualTo(12);
        crash();
        assertThat(log.logStartOffset()).isEqualTo(12);
        assertThat(log.logEnd().offset()).isEqualTo(RECORDS);
    }

    /** On a full disk the files of deleted records may have to go before there is room to write down where the log starts. */
    @Test
    void filesThatGoBeforeTheLogStartIsRecordedTakeNothingElseWithThem() throws IOException {
        log.trimmer().advanceLogStart(RECORDS);
        log.trimmer().applyRetention(RECORDS);
        manager.deleteExpiredFiles();
        append(1);

        crash();

        assertThat(log.logStartOffset()).isEqualTo(RECORDS);
        assertThat(log.logEnd().offset()).isEqualTo(RECORDS + 1);
    }

    /** A leader that was elected uncleanly has less than what was deleted: what it writes there is new. */
    @Test
    void whatIsWrittenBelowAFormerLogStartOutlivesACrash() throws IOException {
        log.trimmer().advanceLogStart(12);
        log.checkpointLogStarts();

        log.truncation().truncateTo(5, TestFiles.BY_LEADER);
        append(2);

        crash();
        assertThat(log.logStartOffset()).isEqualTo(5);
        assertThat(log.logEnd().offset()).isEqualTo(7);
    }
}
