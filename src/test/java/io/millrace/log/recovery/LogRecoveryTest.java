package io.millrace.log.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.config.TopicConfig;
import io.millrace.log.AppendOutcome;
import io.millrace.log.LeaderEpochCache;
import io.millrace.log.LogEnvironment;
import io.millrace.log.LogFixture;
import io.millrace.log.PartitionLog;
import io.millrace.log.file.FileOpener;
import io.millrace.log.file.LogFiles;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.testkit.ManualClock;
import io.millrace.testkit.TestFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogRecoveryTest {
    private static final String FIRST_SEGMENT = "00000000000000000000.log";

    @Test
    @Tag("exhaustive")
    void cutsTheLogAtEveryByteOfItsLastBatch(@TempDir Path directory) throws IOException {
        int from;
        int to;
        try (LogFixture fixture = new LogFixture(directory.resolve("origin"), TopicConfig.defaults())) {
            fixture.append(3);
            from = fixture.append(2).end().position();
            to = fixture.append(4).end().position();
            LogFixture.copyTree(directory.resolve("origin"), directory.resolve("killed"));
        }

        for (int cut = from; cut < to; cut++) {
            int sizeBytes = cut;
            assertRecovers(directory, cut, log -> log.truncate(sizeBytes));
        }
    }

    @Test
    @Tag("exhaustive")
    void flipsEveryByteOfTheLastBatch(@TempDir Path directory) throws IOException {
        int from;
        int to;
        try (LogFixture fixture = new LogFixture(directory.resolve("origin"), TopicConfig.defaults())) {
            fixture.append(3);
            from = fixture.append(2).end().position();
            to = fixture.append(4).end().position();
            LogFixture.copyTree(directory.resolve("origin"), directory.resolve("killed"));
        }

        for (int flip = from; flip < to; flip++) {
            int at = flip;
            assertRecovers(directory, flip, log -> flip(log, at));
        }
    }

    /** A group that was written into prepared space while the power failed: each page of it came to the disk or did not. */
    @Test
    @Tag("exhaustive")
    void findsTheEndWhereAnyPagesOfTheLastBatchAreStillZero(@TempDir Path directory) throws IOException {
        int from;
        int to;
        try (LogFixture fixture = new LogFixture(directory.resolve("origin"), TopicConfig.defaults())) {
            fixture.append(3);
            LogFixture.preallocate(fixture.log(), 2 * LogFixture.PAGE_BYTES);
            from = fixture.append(2).end().position();
            to = fixture.append(4).end().position();
            LogFixture.copyTree(directory.resolve("origin"), directory.resolve("killed"));
        }

        for (int border = from; border <= to; border++) {
            for (int[] part : new int[][] {{border, to}, {from, border}}) {
                if (!isZero(directory.resolve("killed"), part[0], part[1])) {
                    assertRecovers(
                            directory, border, log -> log.write(ByteBuffer.allocate(part[1] - part[0]), part[0]));
                }
            }
        }
    }

    private static boolean isZero(Path killed, int from, int to) throws IOException {
        Path file = killed.resolve(LogFixture.PARTITION.toString()).resolve(FIRST_SEGMENT);
        byte[] part = Arrays.copyOfRange(Files.readAllBytes(file), from, to);
        return Arrays.equals(part, new byte[part.length]);
    }

    @Test
    void takesPreparedSpaceForTheEnd(@TempDir Path directory) throws IOException {
        try (LogFixture fixture = new LogFixture(directory.resolve("first"), TopicConfig.defaults())) {
            LogFixture.preallocate(fixture.log(), 1 << 20);
            fixture.append(3);
            fixture.append(fixture.batch(2, 10_000));
            int sizeBytes = fixture.log().logEnd().position();
            assertThat(Files.size(fixture.partitionDirectory().resolve(FIRST_SEGMENT)))
                    .isGreaterThan(1 << 20);
            assertThat(fixture.log().sizeBytes()).isEqualTo(sizeBytes);

            fixture.crash(directory.resolve("second"), partition -> {});

            assertThat(fixture.log().firstMissing()).isEmpty();
            assertThat(fixture.batchesFrom(0)).containsExactly("0-2", "3-4");
            assertThat(Files.size(fixture.partitionDirectory().resolve(FIRST_SEGMENT)))
                    .isEqualTo(sizeBytes);
        }
    }

    private static void flip(FileChannel log, int at) throws IOException {
        ByteBuffer one = ByteBuffer.allocate(1);
        log.read(one, at);
        log.write(ByteBuffer.wrap(new byte[] {(byte) ~one.get(0)}), at);
    }

    private interface Corruption {
        void apply(FileChannel log) throws IOException;
    }

    private static void assertRecovers(Path directory, int number, Corruption corruption) throws IOException {
        Path copy = directory.resolve("copy" + number);
        LogFixture.copyTree(directory.resolve("killed"), copy);
        Path file = copy.resolve(LogFixture.PARTITION.toString()).resolve(FIRST_SEGMENT);
        try (FileChannel log = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            corruption.apply(log);
        }
        PartitionLog log = load(copy.resolve(LogFixture.PARTITION.toString()));
        assertThat(LogFixture.batchesFrom(log, 0)).as("byte %d", number).containsExactly("0-2", "3-4");
        log.append(LogFixture.batch(1, 20, LogFixture.START_MS), 0, AppendOrigin.CLIENT);
        assertThat(LogFixture.batchesFrom(log, 0)).containsExactly("0-2", "3-4", "5-5");
        log.closeWithoutFlush();
        TestFiles.removeTree(copy);
    }

    private static PartitionLog load(Path partition) throws IOException {
        ManualClock clock = new ManualClock(LogFixture.START_MS);
        LogEnvironment environment = LogEnvironment.create(clock, FileOpener.SYSTEM, 86_400_000);
        return new LogLoader(environment)
                .load(
                        LogFixture.PARTITION,
                        partition,
                        TopicConfig.defaults(),
                        new LogLoader.Checkpoints(0, 0, false, false, false));
    }

    @Test
    void losesNothingWhenKilledAfterRolls(@TempDir Path directory) throws IOException {
        TopicConfig small = TopicConfig.defaults().with("segment.bytes", "2000").with("index.interval.bytes", "300");
        try (LogFixture fixture = new LogFixture(directory.resolve("first"), small)) {
            for (int i = 0; i < 100; i++) {
                fixture.append(5);
                if (i == 50) {
                    fixture.flush();
                    fixture.manager().checkpoint();
                }
            }
            List<String> before = fixture.batchesFrom(0);

            fixture.crash(directory.resolve("second"), partition -> {});

            assertThat(fixture.batchesFrom(0)).isEqualTo(before).hasSize(100);
            assertThat(fixture.log().flushedEnd()).isEqualTo(fixture.log().logEnd());
        }
    }

    @Test
    void losesNothingWhereTheListOfLeaderEpochsIsGone(@TempDir Path directory) throws IOException {
        try (LogFixture fixture = new LogFixture(directory.resolve("first"), TopicConfig.defaults())) {
            for (int epoch : new int[] {0, 2, 5}) {
                fixture.log().beginLeaderEpoch(epoch);
                fixture.log().append(fixture.batch(2, 10), epoch, AppendOrigin.CLIENT);
            }

            fixture.crash(
                    directory.resolve("second"),
                    partition -> Files.delete(partition.resolve(LeaderEpochCache.FILE_NAME)));

            assertThat(fixture.log().logEnd().offset()).isEqualTo(6);
            assertThat(fixture.log().epochOf(3)).contains(2);
            assertThat(fixture.log().latestLeaderEpoch()).isEqualTo(5);
        }
    }

    @Test
    void doesNotReadWhatTheRecoveryPointCovers(@TempDir Path directory) throws IOException {
        TopicConfig config = TopicConfig.defaults().with("index.interval.bytes", "300");
        try (LogFixture fixture = new LogFixture(directory.resolve("first"), config)) {
            for (int i = 0; i < 100; i++) {
                fixture.append(5);
            }
            fixture.flush();
            fixture.manager().checkpoint();
            fixture.append(5);

            // Damage that a full check would find: it is before the recovery point, which was on the disk.
            fixture.crash(directory.resolve("second"), partition -> flipAt(partition.resolve(FIRST_SEGMENT), 70));

            assertThat(fixture.log().logEnd().offset()).isEqualTo(505);
        }
    }

    @Test
    @Tag("exhaustive")
    void notesProducersOnceASecondAtMostWhileMuchComesIn(@TempDir Path directory) throws IOException {
        TopicConfig large = TopicConfig.defaults().with("max.message.bytes", "4000000");
        try (LogFixture fixture = new LogFixture(directory, large)) {
            List<String> newest = new ArrayList<>();
            for (int waitMs : new int[] {0, 0, 999, 1}) {
                fixture.clock.advanceMs(waitMs);
                fixture.append(fixture.batch(3, 1 << 20));
                fixture.flush();
                newest.add(fixture.files().stream()
                        .filter(file -> file.endsWith(LogFiles.SNAPSHOT))
                        .reduce("", (older, newer) -> newer));
            }

            assertThat(newest)
                    .containsExactly(
                            "00000000000000000003.snapshot",
                            "00000000000000000003.snapshot",
                            "00000000000000000003.snapshot",
                            "00000000000000000012.snapshot");
        }
    }

    private static void flipAt(Path file, int at) throws IOException {
        try (FileChannel log = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            flip(log, at);
        }
    }

    @Test
    void rebuildsMissingAndDamagedIndexes(@TempDir Path directory) throws IOException {
        TopicConfig small = TopicConfig.defaults().with("segment.bytes", "2000").with("index.interval.bytes", "300");
        try (LogFixture fixture = new LogFixture(directory.resolve("first"), small)) {
            for (int i = 0; i < 100; i++) {
                fixture.append(5);
            }
            fixture.flush();
            fixture.manager().checkpoint();
            List<String> before = fixture.batchesFrom(0);

            fixture.crash(directory.resolve("second"), partition -> {
                for (String name : List.of("00000000000000000045.index", "00000000000000000045.timeindex")) {
                    Files.delete(partition.resolve(name));
                }
                Files.write(partition.resolve("00000000000000000090.index"), new byte[] {9, 9, 9, 9, 1, 1, 1, 1, 7});
            });

            assertThat(fixture.batchesFrom(0)).isEqualTo(before);
            assertThat(fixture.batchesFrom(64)).startsWith("60-64");
            assertThat(fixture.batchesFrom(101)).startsWith("100-104");
            assertThat(fixture.files()).contains("00000000000000000045.index");
        }
    }

    @Test
    void removesSegmentsBehindADamagedOne(@TempDir Path directory) throws IOException {
        TopicConfig small = TopicConfig.defaults().with("segment.bytes", "2000");
        try (LogFixture fixture = new LogFixture(directory.resolve("first"), small)) {
            for (int i = 0; i < 40; i++) {
                fixture.append(5);
            }

            fixture.crash(
                    directory.resolve("second"),
                    partition -> flipAt(partition.resolve("00000000000000000090.log"), 70));

            assertThat(fixture.log().logEnd().offset()).isEqualTo(90);
            assertThat(fixture.append(2).baseOffset()).isEqualTo(90);
            assertThat(fixture.batchesFrom(85)).containsExactly("85-89", "90-91");
        }
    }

    @ParameterizedTest
    @CsvSource({"3, true", "4, true", "4, false"})
    void remembersAProducerWithOnlyDeletedRecordsAfterAKill(int logStart, boolean appendsLater, @TempDir Path directory)
            throws IOException {
        try (LogFixture fixture = new LogFixture(directory.resolve("first"), TopicConfig.defaults())) {
            fixture.append(fixture.producerBatch(7, 0, 0, 3));
            fixture.append(1);
            fixture.log().trimmer().advanceLogStart(logStart);
            if (appendsLater) {
                fixture.append(1);
            }
            fixture.flush();

            fixture.crash(
                    directory.resolve("second"),
                    partition -> Files.writeString(
                            partition.resolveSibling("log-start-offset-checkpoint"),
                            "0\n1\norders 0 " + logStart + "\n"));

            assertThat(fixture.log().logStartOffset()).isEqualTo(logStart);
            assertThat(fixture.log().append(fixture.producerBatch(7, 0, 0, 3), 0, AppendOrigin.CLIENT))
                    .isInstanceOf(AppendOutcome.Duplicate.class);
        }
    }

    @Test
    void keepsASegmentThatARejectedBatchRolled(@TempDir Path directory) throws IOException {
        try (LogFixture fixture = new LogFixture(directory, TopicConfig.defaults())) {
            fixture.append(fixture.producerBatch(7, 0, 0, 3));
            fixture.clock.advanceMs(TopicConfig.defaults().segmentMs() + 1);
            assertThat(fixture.log().append(fixture.producerBatch(7, 0, 9, 1), 0, AppendOrigin.CLIENT))
                    .isInstanceOf(AppendOutcome.Rejected.class);

            fixture.restart();

            assertThat(fixture.log().logEnd().segmentBaseOffset()).isEqualTo(3);
        }
    }

    @Test
    void remembersProducersAfterAKill(@TempDir Path directory) throws IOException {
        try (LogFixture fixture = new LogFixture(directory.resolve("first"), TopicConfig.defaults())) {
            fixture.append(fixture.producerBatch(7, 0, 0, 3));
            fixture.append(fixture.producerBatch(7, 0, 3, 3));

            fixture.crash(directory.resolve("second"), partition -> {});

            AppendOutcome again = fixture.log().append(fixture.producerBatch(7, 0, 3, 3), 0, AppendOrigin.CLIENT);
            assertThat(again).isInstanceOf(AppendOutcome.Duplicate.class);
            assertThat(((AppendOutcome.Duplicate) again).baseOffset()).isEqualTo(3);
            assertThat(fixture.append(fixture.producerBatch(7, 0, 6, 1)).baseOffset())
                    .isEqualTo(6);
        }
    }
}
