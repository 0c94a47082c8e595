package io.millrace.log.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.KeptLog;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.log.LogFixture;
import io.millrace.log.PartitionLog;
import io.millrace.log.file.LogFiles;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.testkit.ManualClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeptLogsTest {
    private static final TopicPartition NAME = new TopicPartition("orders", 0);
    private static final PartitionId ID = new PartitionId(new TopicId(1, 2), 0);
    private static final int EPOCH = 3;

    private final ManualClock clock = new ManualClock(1_000_000);

    private LogManager open(String logDirs) throws IOException {
        return LogManager.open(
                BrokerConfig.defaults().with("log.dirs", logDirs), topic -> TopicConfig.defaults(), clock);
    }

    private static KeptLogs.Entry kept(LogManager logs) {
        return logs.disposal().kept().find(ID).orElseThrow();
    }

    private KeptLogs.Entry keep(Path logDir, int records) throws IOException {
        try (LogManager logs = open(logDir.toString())) {
            PartitionLog log = logs.create(NAME, ID.topicId(), TopicConfig.defaults());
            for (int i = 0; i < records; i++) {
                log.append(LogFixture.batch(1, 1_000, clock.nowMs()), EPOCH, AppendOrigin.CLIENT);
            }
            logs.disposal().keep(logs.disposal().find(NAME).orElseThrow(), true);
            return kept(logs);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLogWithoutItsNoteIsDescribedByItsSegments(boolean rolled, @TempDir Path logDir) throws IOException {
        KeptLogs.Entry before = keep(logDir, 20);
        KeptLogNote.delete(before.directory());
        if (rolled) {
            Files.createFile(LogFiles.of(before.directory(), 20, LogFiles.RECORDS));
        }

        try (LogManager logs = open(logDir.toString())) {
            assertThat(kept(logs).log())
                    .isEqualTo(new KeptLog(ID, 0, 20, 0, EPOCH, before.log().sizeBytes(), -1, false));
        }
    }

    @Test
    void theLongerOfTwoLogsIsKeptAlthoughItHasNoNote(@TempDir Path home) throws IOException {
        keep(home.resolve("a"), 10);
        Path longer = keep(home.resolve("elsewhere"), 20).directory();
        KeptLogNote.delete(longer);
        Path moved = Files.move(longer, Files.createDirectory(home.resolve("b")).resolve(longer.getFileName()));

        try (LogManager logs = open(home.resolve("a") + "," + home.resolve("b"))) {
            assertThat(kept(logs).directory()).isEqualTo(moved);
        }
    }

    @Test
    void aLogWithAnInvalidNoteIsValidatedFromItsStart(@TempDir Path logDir) throws IOException {
        Path directory = keep(logDir, 20).directory();
        Files.writeString(directory.resolve("millrace.deleted"), "torn");
        Path segment = LogFiles.of(directory, 0, LogFiles.RECORDS);
        byte[] bytes = Files.readAllBytes(segment);
        bytes[bytes.length / 4 - 1]++; // In the fifth batch.
        Files.write(segment, bytes);

        try (LogManager logs = open(logDir.toString())) {
            PartitionLog restored = logs.disposal().kept().restore(kept(logs), NAME, TopicConfig.defaults());
            restored.close();

            assertThat(restored.logEnd().offset()).isEqualTo(4);
        }
    }

    @Test
    void aLogWithoutItsNoteKeepsAFirstSegmentThatIsBeingSwapped(@TempDir Path logDir) throws IOException {
        Path directory = keep(logDir, 20).directory();
        KeptLogNote.delete(directory);
        Files.createFile(LogFiles.of(directory, 20, LogFiles.RECORDS));
        Files.move(
                LogFiles.of(directory, 0, LogFiles.RECORDS),
                LogFiles.of(directory, 0, LogFiles.RECORDS + LogFiles.SWAP));

        try (LogManager logs = open(logDir.toString())) {
            assertThat(kept(logs).log().startOffset()).isZero();
        }
    }
}
