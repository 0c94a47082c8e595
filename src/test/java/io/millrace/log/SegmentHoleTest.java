package io.millrace.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.config.TopicConfig;
import io.millrace.log.LogFixture.Damage;
import io.millrace.log.file.LogFiles;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.log.record.RecordBatch;
import io.millrace.testkit.TestFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A log of segments 0, 45, 90 and so on, out of which somebody takes one while the node is down. */
class SegmentHoleTest {
    private static final TopicConfig SMALL =
            TopicConfig.defaults().with("segment.bytes", "2000").with("index.interval.bytes", "300");

    private final Path home;
    private LogFixture log;

    SegmentHoleTest(@TempDir Path home) throws IOException {
        this.home = home;
        this.log = new LogFixture(home.resolve("log"), SMALL);
    }

    @BeforeEach
    void fill() throws IOException {
        for (int i = 0; i < 100; i++) {
            log.append(5);
        }
        log.flush();
        log.manager().checkpoint();
    }

    @AfterEach
    void close() throws IOException {
        log.close();
    }

    @Test
    void aWholeLogMissesNothing() throws IOException {
        log.restart();
        assertThat(log.log().firstMissing()).isEmpty();

        log.crash(home.resolve("copy"), partition -> {});
        assertThat(log.log().firstMissing()).isEmpty();
    }

    @Test
    void aSegmentThatIsGoneIsMissedAfterACleanStopAndAfterAKill() throws IOException {
        Damage gone = partition -> Files.delete(partition.resolve("00000000000000000090.log"));

        log.crash(home.resolve("copy"), gone);
        assertThat(log.log().firstMissing()).hasValue(90);
        log.close();

        log = new LogFixture(home.resolve("log"), SMALL);
        log.restart(gone);
        assertThat(log.log().firstMissing()).hasValue(90);
    }

    @Test
    void aLogIsWholeAgainWhenItIsCutWhereTheHoleBegins() throws IOException {
        log.restart(partition -> Files.delete(partition.resolve("00000000000000000090.log")));

        log.log().truncation().truncateTo(90, TestFiles.BY_LEADER);
        log.append(5);
        log.restart();

        assertThat(log.log().firstMissing()).isEmpty();
        assertThat(log.batchesFrom(80)).containsExactly("80-84", "85-89", "90-94");
    }

    @Test
    void aFirstSegmentThatIsGoneIsMissedAfterACleanStop() throws IOException {
        log.restart(partition -> Files.delete(partition.resolve("00000000000000000000.log")));

        assertThat(log.log().firstMissing()).hasValue(0);
    }

    @Test
    void aSegmentThatEndsEarlyIsMissedFromThereOn() throws IOException {
        log.restart(partition -> {
            try (FileChannel file =
                    FileChannel.open(partition.resolve("00000000000000000045.log"), StandardOpenOption.WRITE)) {
                file.truncate(file.size() - 10);
            }
        });

        assertThat(log.log().firstMissing().orElseThrow()).isBetween(45L, 89L);
    }

    @Test
    void aTailThatWasCutOffAfterAKillIsMissed() throws IOException {
        log.append(5);

        log.crash(home.resolve("copy"), partition -> {
            try (FileChannel file =
                    FileChannel.open(partition.resolve("00000000000000000495.log"), StandardOpenOption.WRITE)) {
                file.write(ByteBuffer.wrap(new byte[] {1}), file.size() - 1);
            }
        });

        assertThat(log.log().firstMissing()).hasValue(500);
    }

    @Test
    void aCompactedLogMayHaveGaps() throws IOException {
        log.config(SMALL.with("cleanup.policy", "compact"));

        log.restart(COMPACTED_AWAY);

        assertThat(log.log().firstMissing()).isEmpty();
    }

    @Test
    void aCompactedLogMissesARecordsFileThatItHasTheIndexesOf() throws IOException {
        log.config(SMALL.with("cleanup.policy", "compact"));

        log.restart(partition -> Files.delete(partition.resolve("00000000000000000090.log")));
        OptionalLong missing = log.log().firstMissing();
        log.log().truncation().truncateTo(90, TestFiles.BY_LEADER);
        log.restart();

        assertThat(missing).hasValue(90);
        assertThat(log.log().firstMissing()).isEmpty();
        assertThat(log.log().logEnd().offset()).isEqualTo(90);
    }

    @Test
    void aRemovalOfTheFirstSegmentThatACrashCutShortIsNoHole() throws IOException {
        log.config(SMALL.with("cleanup.policy", "compact,delete"));

        log.restart(partition -> Files.move(
                partition.resolve("00000000000000000000.log"), partition.resolve("00000000000000000000.log.deleted")));

        assertThat(log.log().firstMissing()).isEmpty();
        assertThat(log.log().logStartOffset()).isEqualTo(45);
    }

    /** By Kafka or an earlier version, which delete the manifest when they open the log. */
    private static final Damage COMPACTED_AWAY = partition -> {
        Files.delete(partition.resolve(LogFiles.SEGMENT_MANIFEST));
        for (String suffix : List.of(".log", ".index", ".timeindex")) {
            Files.delete(partition.resolve("00000000000000000090" + suffix));
        }
    };

    @Test
    void aLogThatIsNotCompactedAnyMoreKeepsItsGaps() throws IOException {
        log.config(SMALL.with("cleanup.policy", "compact"));
        log.restart(COMPACTED_AWAY);

        log.config(SMALL);
        log.restart();

        assertThat(log.log().firstMissing()).isEmpty();
    }

    @Test
    void aLogThatAKafkaHasCompactedIsNotCutAtAGap() throws IOException {
        log.crash(home.resolve("killed"), partition -> {
            COMPACTED_AWAY.to(partition);
            Files.delete(partition.resolveSibling("recovery-point-offset-checkpoint"));
            Files.writeString(partition.resolveSibling("cleaner-offset-checkpoint"), "0\n1\norders 0 200\n");
        });

        assertThat(log.log().firstMissing()).isEmpty();
        assertThat(log.log().logEnd().offset()).isEqualTo(500);
        assertThat(log.batchesFrom(80)).startsWith("80-84", "85-89", "135-139").endsWith("495-499");
    }

    @Test
    void aCopyOfALogWithGapsIsNotCutAtThemAfterAKill() throws IOException {
        for (long offset : new long[] {510, 530}) {
            ByteBuffer batch = log.batch(5, 20);
            RecordBatch header = new RecordBatch().wrap(batch, 0);
            header.baseOffset(offset);
            header.leaderEpoch(0);
            log.log().append(batch, 0, AppendOrigin.REPLICATION);
        }

        log.crash(home.resolve("copy"), partition -> {});

        assertThat(log.log().firstMissing()).isEmpty();
        assertThat(log.batchesFrom(495)).containsExactly("495-499", "510-514", "530-534");
    }
}
