package io.millrace.log.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.testkit.ManualClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HalfMadeLogTest {
    /** Its topic may be deleted by now, and must not come back by an empty directory. */
    @Test
    void isNoLogAtTheNextStart(@TempDir Path home) throws IOException {
        Files.createDirectory(home.resolve("orders-0"));
        Files.writeString(Files.createDirectory(home.resolve("orders-1")).resolve("partition.metadata.tmp"), "version");
        Path old = Files.createDirectory(home.resolve("from-an-old-kafka-0"));
        Files.createFile(old.resolve("00000000000000000000.log"));

        BrokerConfig config = BrokerConfig.defaults().with("log.dirs", home.toString());
        try (LogManager manager =
                LogManager.open(config, topic -> TopicConfig.defaults(), new ManualClock(1_000_000))) {
            assertThat(manager.logs())
                    .extracting(log -> log.topicPartition())
                    .containsExactly(new TopicPartition("from-an-old-kafka", 0));
        }
        assertThat(home.resolve("orders-0")).doesNotExist();
        assertThat(home.resolve("orders-1")).doesNotExist();
    }
}
