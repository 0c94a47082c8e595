package io.millrace.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.config.TopicConfig;
import io.millrace.log.file.LogFiles;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.testkit.OldFormats;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.apache.kafka.common.record.internal.CompressionType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A log whose first segments are in record formats 0 and 1, as a Kafka of many years has them. */
class OldSegmentsTest {
    private static final FileTime LONG_AGO = FileTime.fromMillis(1_400_000_000_000L);

    private final Path home;
    private LogFixture log;

    OldSegmentsTest(@TempDir Path home) {
        this.home = home;
    }

    @BeforeEach
    void open() throws IOException {
        log = new LogFixture(home.resolve("log"), TopicConfig.defaults());
    }

    @AfterEach
    void close() throws IOException {
        log.close();
    }

    /** Writes segments of 0 and 1, and of 1 followed by 2; returns the offset behind them. */
    private static long fill(Path partition) throws IOException {
        OldFormats first = new OldFormats(new Random(3), 0, LONG_AGO.toMillis());
        for (int i = 0; i < 20; i++) {
            first.append(i < 10 ? 0 : 1, false);
        }
        OldFormats second = new OldFormats(new Random(4), first.nextOffset(), LONG_AGO.toMillis() + 100_000);
        for (int i = 0; i < 20; i++) {
            second.append(i < 10 ? 1 : 2, false);
        }
        write(partition, 0, first.bytes());
        write(partition, first.nextOffset(), second.bytes());
        return second.nextOffset();
    }

    private static void write(Path partition, long baseOffset, byte[] bytes) throws IOException {
        Path file = LogFiles.of(partition, baseOffset, LogFiles.RECORDS);
        Files.write(file, bytes);
        Files.setLastModifiedTime(file, LONG_AGO);
        Files.deleteIfExists(LogFiles.of(partition, baseOffset, LogFiles.OFFSET_INDEX));
        Files.deleteIfExists(LogFiles.of(partition, baseOffset, LogFiles.TIME_INDEX));
    }

    /** Every offset, told by the first and the last of each batch. */
    private List<Long> offsets() throws IOException {
        return log.batchesFrom(0).stream()
                .flatMap(range -> {
                    int dash = range.indexOf('-');
                    return LongStream.rangeClosed(
                                    Long.parseLong(range.substring(0, dash)), Long.parseLong(range.substring(dash + 1)))
                            .boxed();
                })
                .toList();
    }

    @Test
    void keepsEveryRecordAfterACleanStopAndGoesOnBehindThem() throws IOException {
        long[] end = new long[1];

        log.restart(partition -> end[0] = fill(partition));

        assertThat(offsets())
                .containsExactlyElementsOf(LongStream.range(0, end[0]).boxed().toList());
        assertThat(log.log().firstMissing()).isEmpty();
        assertThat(log.append(1).baseOffset()).isEqualTo(end[0]);
        assertThat(Files.getLastModifiedTime(LogFiles.of(log.partitionDirectory(), 0, LogFiles.RECORDS)))
                .isEqualTo(LONG_AGO);
    }

    @Test
    void keepsEveryRecordAfterAKill() throws IOException {
        long[] end = new long[1];

        log.crash(home.resolve("killed"), partition -> {
            end[0] = fill(partition);
            Files.writeString(partition.resolve(LeaderEpochCache.FILE_NAME), "0\n1\n0 0\n");
        });

        assertThat(log.log().logEnd().offset()).isEqualTo(end[0]);
        assertThat(offsets()).hasSize((int) end[0]);
    }

    @Test
    void cutsOnlyTheTornEndAfterAKill() throws IOException {
        OldFormats old = new OldFormats(new Random(5), 0, LONG_AGO.toMillis()).append(1, false);
        long whole = old.nextOffset();
        old.append(1, CompressionType.GZIP, 5, false);

        log.crash(home.resolve("killed"), partition -> {
            byte[] bytes = old.bytes();
            write(partition, 0, Arrays.copyOf(bytes, bytes.length - 3));
        });

        assertThat(log.log().logEnd().offset()).isEqualTo(whole);
    }

    @Test
    void doesNotTakePreallocatedZerosForRecords() throws IOException {
        log.crash(home.resolve("killed"), partition -> write(partition, 0, new byte[10_000]));

        assertThat(log.log().logEnd().offset()).isZero();
    }

    @Test
    void aReplicaOfThemKeepsTheEpochsBehindThem() throws IOException {
        log.log().append(log.batch(3, 20), 0, AppendOrigin.REPLICATION); // Without an epoch, as they are.
        log.log().append(log.batch(1, 20), 5, AppendOrigin.CLIENT);

        log.restart();

        assertThat(log.log().epochOf(3)).contains(5);
        assertThat(log.log().epochOf(0)).isEmpty();
        assertThat(log.batchesFrom(0)).containsExactly("0-2", "3-3");
    }

    @Test
    void finishesWhatAKilledKafkaWasPuttingInPlace() throws IOException {
        long[] end = new long[1];

        log.crash(home.resolve("killed"), partition -> {
            end[0] = fill(partition);
            OldFormats compacted = new OldFormats(new Random(6), 0, LONG_AGO.toMillis());
            while (compacted.nextOffset() < end[0] / 2) {
                compacted.append(1, CompressionType.NONE, 1, true);
            }
            Files.write(LogFiles.of(partition, 0, LogFiles.RECORDS + LogFiles.SWAP), compacted.bytes());
            Files.writeString(partition.resolveSibling("cleaner-offset-checkpoint"), "0\n1\norders 0 200\n");
        });

        assertThat(log.log().segmentCount()).isEqualTo(1);
        assertThat(log.batchesFrom(0)).first().asString().startsWith("0-");
        assertThat(log.log().logEnd().offset()).isBetween(201L, end[0]);
    }
}
