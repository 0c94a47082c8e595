package io.millrace.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.log.directory.LogManager;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.testkit.ManualClock;
import io.millrace.testkit.Seeds;
import io.millrace.testkit.TestFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.io.TempDir;

/** Random lives of several logs: whatever was flushed is there after the power failed. */
class PowerCutTest {
    private static final int STEPS = 120;

    private final ManualClock clock = new ManualClock(LogFixture.START_MS);
    private final FailingDisk disk = new FailingDisk();
    private final TopicConfig config = TopicConfig.defaults().with("segment.bytes", "20000");
    private final List<Expected> logs =
            IntStream.range(0, 4).mapToObj(Expected::new).toList();

    private Path directory;
    private LogManager manager;
    private long topics;
    private long values;
    private int epoch;

    /** What one log must hold: the timestamp of each record, from offset 0. */
    private static final class Expected {
        final TopicPartition partition;
        final List<Long> written = new ArrayList<>();
        int flushedCount;

        Expected(int number) {
            partition = new TopicPartition("t" + number, 0);
        }
    }

    @BeforeEach
    void create(@TempDir Path home) throws IOException {
        directory = home.resolve("0");
        manager = open();
        for (Expected log : logs) {
            create(log);
        }
    }

    @RepeatedTest(20)
    void keepsWhatWasFlushed(RepetitionInfo repetition, @TempDir Path home) throws IOException {
        Random random = Seeds.random("PowerCutTest", repetition.getCurrentRepetition());

        for (int step = 1; step <= STEPS; step++) {
            act(random, home.resolve(Integer.toString(step)));
        }

        manager.close();
    }

    private LogManager open() throws IOException {
        BrokerConfig broker = BrokerConfig.defaults().with("log.dirs", directory.toString());
        return LogManager.open(broker, topic -> config, clock, disk);
    }

    private void create(Expected log) throws IOException {
        manager.create(log.partition, new TopicId(1, ++topics), config);
        log.written.clear();
        log.flushedCount = 0;
    }

    private void act(Random random, Path copy) throws IOException {
        int choice = random.nextInt(100);
        Expected one = logs.get(random.nextInt(logs.size()));
        if (choice < 55) {
            append(one, 1 + random.nextInt(3));
        } else if (choice < 80) {
            flushSome(random);
        } else if (choice < 84) {
            truncate(one, random.nextInt(one.written.size() + 1));
        } else if (choice < 86) {
            TestFiles.deleteLog(manager, one.partition);
            create(one);
        } else if (choice < 88) {
            manager.checkpoint();
        } else if (choice < 90) {
            restartCleanly();
        } else if (choice < 93) {
            restartAfterPowerCut(copy, random);
        } else {
            actual(one).components().writeTail();
        }
    }

    private PartitionLog actual(Expected log) {
        return manager.log(log.partition).orElseThrow();
    }

    private void append(Expected log, int count) throws IOException {
        ByteBuffer batch = LogFixture.batch(count, 8 + (int) (values % 300), ++values);
        assertThat(actual(log).appendDeferred(batch, epoch, AppendOrigin.CLIENT))
                .isInstanceOf(AppendOutcome.Appended.class);
        log.written.addAll(Collections.nCopies(count, values));
    }

    private void flushSome(Random random) throws IOException {
        for (Expected log : logs) {
            if (random.nextInt(3) > 0) {
                FlushTicket ticket = actual(log).prepareFlush();
                ticket.fsync();
                actual(log).onFlushed(ticket);
                log.flushedCount = log.written.size();
            }
        }
    }

    /** As a follower does whose leader has something else from there on. */
    private void truncate(Expected log, int offset) throws IOException {
        actual(log).truncation().truncateTo(offset, TestFiles.BY_LEADER);
        int end = (int) actual(log).logEnd().offset();
        log.written.subList(end, log.written.size()).clear();
        log.flushedCount = Math.min(log.flushedCount, end);
        epoch++;
    }

    private void restartCleanly() throws IOException {
        manager.close();
        logs.forEach(log -> log.flushedCount = log.written.size());
        manager = open();
        verify();
    }

    private void restartAfterPowerCut(Path copy, Random random) throws IOException {
        LogFixture.copyTree(directory, copy);
        disk.losePower(directory, copy, random);
        manager.close();
        directory = copy;
        manager = open();
        verify();
    }

    private void verify() throws IOException {
        for (Expected log : logs) {
            List<Long> found = LogFixture.timestampsOf(actual(log));
            int safe = Math.min(found.size(), log.flushedCount);
            assertThat(found.subList(0, safe))
                    .as("%s", log.partition)
                    .isEqualTo(log.written.subList(0, log.flushedCount));
            log.written.clear();
            log.written.addAll(found);
            log.flushedCount = found.size();
        }
    }
}
