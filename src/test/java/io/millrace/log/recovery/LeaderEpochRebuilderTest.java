package io.millrace.log.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.config.TopicConfig;
import io.millrace.log.LeaderEpochCache;
import io.millrace.log.LogFixture;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.testkit.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.io.TempDir;

/** A list of leader epochs that was thrown away, as for a Kafka that was killed, comes back from the records. */
class LeaderEpochRebuilderTest {
    private final Path directory;

    LeaderEpochRebuilderTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @RepeatedTest(20)
    void findsWhereEachEpochBegan(RepetitionInfo repetition) throws IOException {
        Random random = Seeds.random("EpochSearchTest", repetition.getCurrentRepetition());
        TopicConfig config = TopicConfig.defaults().with("segment.bytes", "1048576");
        try (LogFixture fixture = new LogFixture(directory.resolve("log"), config)) {
            int epoch = 0;
            for (int batch = 0; batch < 120; batch++) {
                epoch += random.nextInt(12) == 0 ? 1 + random.nextInt(3) : 0;
                int valueBytes = random.nextInt(20) == 0 ? 100_000 : 100;
                fixture.log().append(fixture.batch(1 + random.nextInt(5), valueBytes), epoch, AppendOrigin.CLIENT);
            }
            fixture.flush();
            Path list = fixture.log().directory().resolve(LeaderEpochCache.FILE_NAME);
            String written = Files.readString(list);

            fixture.restart(partition -> Files.delete(partition.resolve(LeaderEpochCache.FILE_NAME)));
            assertThat(fixture.log().directory().resolve(LeaderEpochCache.FILE_NAME))
                    .content()
                    .isEqualTo(written);
            fixture.crash(
                    directory.resolve("killed"),
                    partition -> Files.delete(partition.resolve(LeaderEpochCache.FILE_NAME)));
            assertThat(fixture.log().directory().resolve(LeaderEpochCache.FILE_NAME))
                    .content()
                    .isEqualTo(written);
        }
    }
}
