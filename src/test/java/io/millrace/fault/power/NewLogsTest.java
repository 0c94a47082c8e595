package io.millrace.fault.power;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.log.FlushTicket;
import io.millrace.log.LeaderEpochCache;
import io.millrace.log.LogFixture;
import io.millrace.log.PartitionLog;
import io.millrace.log.directory.LogManager;
import io.millrace.log.file.PartitionMetadataFile;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.server.bootstrap.NewLogFsync;
import io.millrace.testkit.ManualClock;
import io.millrace.testkit.Seeds;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** New logs take few fsyncs, and still keep their first records through a power failure. */
class NewLogsTest {
    private static final TopicId ID = new TopicId(1, 2);
    private static final TopicConfig CONFIG = TopicConfig.of(BrokerConfig.defaults(), Map.of());
    private static final int EPOCH = 3;

    private final Path home;
    private final DiskDiary diary;
    private LogManager logs;

    NewLogsTest(@TempDir Path home) throws IOException {
        DiaryProvider provider = new DiaryProvider(FileSystems.getDefault().provider());
        Path watched = provider.own(Files.createDirectory(home.resolve("watched")));
        this.home = home;
        this.diary = provider.keepDiary(watched);
        this.logs = open(watched);
    }

    @AfterEach
    void close() throws IOException {
        logs.close();
    }

    @Test
    void aNewLogTakesThreeFsyncsAndSharesThatOfTheLogDirectory() throws IOException {
        long before = fsyncs();

        for (PartitionLog log : create("orders", 10)) {
            log.fsyncNames();
            write(log);
        }

        assertThat(fsyncs() - before).isEqualTo(10 * 3 + 1);
    }

    @Test
    void theLogsOfAnInternalTopicShareTheFsyncOfTheirTopicId() throws IOException {
        long before = fsyncs();

        create("__consumer_offsets", 50);

        assertThat(fsyncs() - before).isEqualTo(1);
    }

    @Test
    void aLogDoesNotRelyOnAnFsyncOfTheLogDirectoryFromBeforeItsCreation() throws IOException {
        write(create("first", 1).get(0));
        long before = fsyncs();

        write(create("second", 1).get(0));

        assertThat(fsyncs() - before).isEqualTo(3 + 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRestartFsyncsEmptyLogsOnlyAfterACrash(boolean crashed) throws IOException {
        create("orders", 10);
        Path directory = logs.onlineDirectories().get(0);
        logs.close();
        if (crashed) {
            Files.delete(directory.resolve(".kafka_cleanshutdown"));
        }
        logs = open(directory);
        List<PartitionRegistration> partitions = IntStream.range(0, 10)
                .mapToObj(number -> new PartitionRegistration(number, 1, 0, 0, List.of(1), List.of(1)))
                .toList();
        ClusterState empty = ClusterState.empty(1);
        ClusterState loaded = empty.apply(
                List.of(new MetadataChange.TopicCreated(new TopicRegistration(ID, "orders", Map.of(), partitions))));
        long before = fsyncs();

        Vertx vertx = Vertx.vertx();
        try {
            new NewLogFsync(vertx, 1, logs)
                    .onImage(MetadataDelta.between(empty.image(), loaded.image()))
                    .await();
        } finally {
            vertx.close().await();
        }

        assertThat(fsyncs() - before).isEqualTo(crashed ? 10 + 1 : 0);
    }

    @Test
    void aLogDoesNotShareACorruptTopicId() throws IOException {
        Path first = create("__consumer_offsets", 1).get(0).directory();
        Files.writeString(first.resolve(PartitionMetadataFile.FILE_NAME), "corrupt");

        Path second = create("__consumer_offsets", 2).get(1).directory();

        assertThat(PartitionMetadataFile.read(second)).contains(ID);
    }

    @Test
    void replacingASharedTopicIdLeavesTheOtherLogsAlone() throws IOException {
        List<PartitionLog> created = create("__consumer_offsets", 2);

        PartitionMetadataFile.write(created.get(0).directory(), new TopicId(3, 4));

        assertThat(PartitionMetadataFile.read(created.get(1).directory())).contains(ID);
    }

    @Test
    void theFirstEpochIsDurableOnceItsRecordsCanBeRemoved() throws IOException {
        TopicConfig rolling = TopicConfig.of(BrokerConfig.defaults(), Map.of("segment.bytes", "1048576"));
        PartitionLog log = logs.create(new TopicPartition("orders", 0), ID, rolling);
        log.beginLeaderEpochLazily(EPOCH);
        write(log, 600_000);
        write(log, 600_000);

        AfterTheCut after = new AfterTheCut(diary);
        after.moveTo(diary.size());
        Path left = Files.createDirectory(home.resolve("left"));
        after.writeTo(left, Loss.ALL, Seeds.random("NewLogsTest", 1), everything -> true);

        assertThat(LeaderEpochCache.load(left.resolve("orders-0").resolve(LeaderEpochCache.FILE_NAME))
                        .epochOf(0))
                .hasValue(EPOCH);
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "__consumer_offsets"})
    void aFlushedRecordKeepsItsTopicIdAndEpochWheneverThePowerFails(String topic) throws IOException {
        int begun = diary.size();
        List<Integer> flushedAt = new ArrayList<>();
        for (PartitionLog log : create(topic, 2)) {
            if (log.topicPartition().partition() == 1) {
                log.fsyncNames();
            }
            write(log);
            flushedAt.add(diary.size());
        }

        Random random = Seeds.random("NewLogsTest", 1);
        AfterTheCut after = new AfterTheCut(diary);
        for (int moment = begun; moment <= diary.size(); moment++) {
            after.moveTo(moment);
            for (Loss loss : Loss.values()) {
                Path left = Files.createDirectory(home.resolve(moment + "-" + loss));
                after.writeTo(left, loss, random, everything -> true);
                try (LogManager recovered = open(left)) {
                    assertThat(recovered.unreadable()).isEmpty();
                    assertThat(recovered.logs()).allMatch(log -> log.topicId().equals(ID));
                    for (int partition = 0; partition < 2 && flushedAt.get(partition) <= moment; partition++) {
                        PartitionLog log = recovered
                                .log(new TopicPartition(topic, partition))
                                .orElseThrow();
                        assertThat(log.logEnd().offset()).isEqualTo(1);
                        assertThat(log.lastRecordEpoch()).isEqualTo(EPOCH);
                    }
                }
            }
        }
    }

    private static LogManager open(Path directory) throws IOException {
        BrokerConfig config =
                BrokerConfig.defaults().with("log.dirs", directory.toString()).with("log.wal.bytes", "0");
        return LogManager.open(
                config.onFileSystem(directory.getFileSystem()), topic -> CONFIG, new ManualClock(LogFixture.START_MS));
    }

    private List<PartitionLog> create(String topic, int partitions) throws IOException {
        List<PartitionLog> created = new ArrayList<>();
        for (int partition = 0; partition < partitions; partition++) {
            created.add(logs.create(new TopicPartition(topic, partition), ID, CONFIG));
            created.get(partition).beginLeaderEpochLazily(EPOCH);
        }
        return created;
    }

    private static void write(PartitionLog log) throws IOException {
        write(log, 10);
    }

    private static void write(PartitionLog log, int valueBytes) throws IOException {
        log.append(LogFixture.batch(1, valueBytes, LogFixture.START_MS), EPOCH, AppendOrigin.CLIENT);
        FlushTicket flush = log.prepareFlush();
        flush.fsync();
        log.onFlushed(flush);
    }

    private long fsyncs() {
        return diary.entries().stream()
                .filter(entry -> entry instanceof DiskDiary.Forced || entry instanceof DiskDiary.ForcedNames)
                .count();
    }
}
