package io.millrace.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.concurrent.Pacer;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.log.directory.FutureReplica;
import io.millrace.log.directory.LogManager;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.log.wal.WalEntry;
import io.millrace.log.wal.WriteAheadLog;
import io.millrace.testkit.ManualClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;

/** Logs in two directories, each with the smallest write-ahead log, on a disk that can lose power. Single-threaded. */
public final class WalFixture implements AutoCloseable {
    private static final TopicId TOPIC_ID = new TopicId(1, 2);
    private static final TopicConfig CONFIG = TopicConfig.defaults().with("segment.bytes", "20000");

    final ManualClock clock = new ManualClock(LogFixture.START_MS);
    final FailingDisk disk = new FailingDisk();
    private final Path home;
    private Path root;
    private int copies;
    private boolean closed;
    private LogManager manager;

    public WalFixture(Path home) throws IOException {
        this(home, "1048576");
    }

    /** Uses larger write-ahead logs until the first restart. */
    WalFixture(Path home, String walBytes) throws IOException {
        this.home = home;
        this.root = home.resolve("0");
        disk.preventKeyReuse(Files.createDirectory(home.resolve("links")));
        this.manager = open(root, walBytes);
        startWals();
    }

    LogManager open(Path at, String walBytes) throws IOException {
        BrokerConfig broker = BrokerConfig.defaults()
                .with("log.dirs", at.resolve("a") + "," + at.resolve("b"))
                .with("log.wal.bytes", walBytes);
        return LogManager.open(broker, topic -> CONFIG, clock, disk);
    }

    /** Has the WALs create their files, as they do under load. */
    void startWals() {
        for (WriteAheadLog wal : manager.writeAheadLogs()) {
            for (int i = 0; i < 100; i++) {
                wal.onMissed();
            }
            wal.maintain();
        }
    }

    void maintain() {
        manager.writeAheadLogs().forEach(WriteAheadLog::maintain);
    }

    LogManager manager() {
        return manager;
    }

    /** All logs have the same topic ID, like a replica that is reassigned away and back. */
    public PartitionLog create(TopicPartition partition) throws IOException {
        return manager.create(partition, TOPIC_ID, CONFIG);
    }

    PartitionLog log(TopicPartition partition) {
        return manager.log(partition).orElseThrow();
    }

    /** Appends one record, which the timestamp identifies. */
    public static void append(PartitionLog log, int leaderEpoch, int valueBytes, long timestamp) throws IOException {
        assertThat(log.appendDeferred(LogFixture.batch(1, valueBytes, timestamp), leaderEpoch, AppendOrigin.CLIENT))
                .isInstanceOf(AppendOutcome.Appended.class);
    }

    /** Returns whether the flush used the WAL. */
    public static boolean flush(PartitionLog log) throws IOException {
        return complete(log, log.prepareFlush());
    }

    static boolean complete(PartitionLog log, FlushTicket ticket) throws IOException {
        WalEntry entry = ticket.walEntry();
        if (entry != null) {
            entry.wal().append(List.of(entry));
        }
        boolean usedWal = entry != null && entry.isDurable();
        if (!usedWal) {
            ticket.fsync();
        }
        log.onFlushed(ticket);
        return usedWal;
    }

    void move(PartitionLog log) throws IOException {
        Path target = root.resolve(logDirectory(log).endsWith("a") ? "b" : "a");
        FutureReplica copy = manager.moves().begin(log, target);
        copy.catchUp(Long.MAX_VALUE, Pacer.NONE);
        assertThat(manager.moves().finish(copy)).isTrue();
    }

    static Path logDirectory(PartitionLog log) {
        return Objects.requireNonNull(log.directory().getParent());
    }

    static List<Path> walFiles(Path logDirectory) throws IOException {
        try (Stream<Path> files = Files.list(logDirectory)) {
            return files.filter(file -> file.getFileName().toString().matches("millrace-wal\\.\\d+"))
                    .sorted()
                    .toList();
        }
    }

    /** Returns a copy of both directories with only the data that was fsynced. */
    Path fsyncedCopy() throws IOException {
        Path copy = copy();
        disk.losePower(root, copy);
        return copy;
    }

    private Path copy() throws IOException {
        Path copy = home.resolve(Integer.toString(++copies));
        LogFixture.copyTree(root, copy);
        return copy;
    }

    /** Restarts with only the data that was fsynced. */
    void losePower() throws IOException {
        restartOn(fsyncedCopy());
    }

    /** Restarts with the data that was fsynced, and with random sectors of the rest. */
    void losePower(Random random) throws IOException {
        Path copy = copy();
        disk.losePower(root, copy, random);
        restartOn(copy);
    }

    void restartOn(Path next) throws IOException {
        manager.close();
        startOn(next);
    }

    /** Call after the manager was closed. */
    void startOn(Path next) throws IOException {
        root = next;
        manager = open(root, "1048576");
        startWals();
    }

    @Override
    public void close() throws IOException {
        if (!closed) {
            closed = true;
            manager.close();
        }
    }

    /** Restarts with the data that the kernel has. */
    void kill() throws IOException {
        restartOn(copy());
    }
}
