package io.millrace.partition.flush;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.millrace.common.SystemClock;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.log.directory.LogManager;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class StorageHealthTest {
    /** Room for what the probe writes is often left on a disk that has none for records. */
    @Test
    void saysOnceThatADiskIsFullAndOnceThatRecordsWereWritten(@TempDir Path directory) throws IOException {
        Logger logger = (Logger) LoggerFactory.getLogger(StorageHealth.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        try (LogManager logs = LogManager.open(
                BrokerConfig.defaults().with("log.dirs", directory.toString()),
                topic -> TopicConfig.defaults(),
                SystemClock.INSTANCE)) {
            StorageHealth health = new StorageHealth(
                    logs.create(new TopicPartition("orders", 0), new TopicId(1, 2), TopicConfig.defaults()));

            for (long nowMs = 0; nowMs < 60_000; nowMs += 5_000) {
                health.writeFailed(new IOException("No space left on device"));
                assertThat(health.diskError()).isPresent();
                assertThat(health.probeRecovery(nowMs)).isTrue();
                assertThat(health.diskError()).isEmpty();
            }
            health.onWriteSuccess();
            health.onWriteSuccess();
        } finally {
            logger.detachAppender(lines);
        }

        List<String> said =
                lines.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
        assertThat(said).hasSize(2);
        assertThat(said.get(0)).contains("could not write");
        assertThat(said.get(1)).contains("writes are succeeding again");
    }

    @Test
    void doesNotBlameTheDiskForTheOpenFileLimit(@TempDir Path directory) throws IOException {
        try (LogManager logs = LogManager.open(
                BrokerConfig.defaults().with("log.dirs", directory.toString()),
                topic -> TopicConfig.defaults(),
                SystemClock.INSTANCE)) {
            StorageHealth health = new StorageHealth(
                    logs.create(new TopicPartition("orders", 0), new TopicId(1, 2), TopicConfig.defaults()));

            String message = health.writeFailed(new IOException("0.log: Too many open files"))
                    .message();

            assertThat(message).contains("ulimit -n").doesNotContain("repair");
            assertThat(health.diskError().orElseThrow()).contains("ulimit -n").doesNotContain("are failing");
        }
    }
}
