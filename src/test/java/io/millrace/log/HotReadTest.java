package io.millrace.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.config.TopicConfig;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which reads may run on an event loop. */
class HotReadTest {
    @Test
    void anOldTailIsColdEvenAfterANewAppend(@TempDir Path directory) throws IOException {
        try (LogFixture fixture = new LogFixture(directory, TopicConfig.defaults())) {
            fixture.append(10);
            assertThat(fixture.log().isHot(0)).isTrue();

            fixture.clock.advanceMs(60_000);

            assertThat(fixture.log().isHot(0)).isFalse();
            assertThat(fixture.log().isHot(10)).as("nothing to read").isTrue();
            fixture.append(10);
            assertThat(fixture.log().isHot(9)).isFalse();
            assertThat(fixture.log().isHot(10)).isTrue();
        }
    }

    @Test
    void onlyTheLastMegabytesOfABusyLogAreHot(@TempDir Path directory) throws IOException {
        try (LogFixture fixture = new LogFixture(directory, TopicConfig.defaults())) {
            for (int batch = 0; batch < 100; batch++) {
                fixture.append(fixture.batch(1, 100_000));
            }

            assertThat(fixture.log().isHot(55)).isFalse();
            assertThat(fixture.log().isHot(80)).isTrue();
        }
    }

    @Test
    void nothingIsHotAfterARestart(@TempDir Path directory) throws IOException {
        try (LogFixture fixture = new LogFixture(directory, TopicConfig.defaults())) {
            fixture.append(10);

            fixture.restart();

            assertThat(fixture.log().isHot(0)).isFalse();
        }
    }
}
