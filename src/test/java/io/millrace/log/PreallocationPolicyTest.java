package io.millrace.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.config.TopicConfig;
import io.millrace.log.file.PreallocationBudget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PreallocationPolicyTest {
    @Test
    void preparesForALogThatIsForcedOftenAndTakesBackWhatItDoesNotUse(@TempDir Path directory) throws IOException {
        try (LogFixture fixture = LogFixture.withoutWal(directory, TopicConfig.defaults())) {
            Path file = fixture.partitionDirectory().resolve("00000000000000000000.log");
            appendAndFlush(fixture, 20, 20, 100);
            fixture.log().preallocationTask().orElseThrow().run();
            long preparedBytes = Files.size(file);
            appendAndFlush(fixture, 20, 20, 100);
            long usedBytes = Files.size(file);
            Optional<Runnable> more = fixture.log().preallocationTask();

            fixture.log().releaseIdleResources();
            long stillPreparedBytes = Files.size(file);
            fixture.clock.advanceMs(6_000);
            fixture.log().releaseIdleResources();

            assertThat(preparedBytes).isGreaterThan(1_000_000);
            assertThat(usedBytes).isEqualTo(preparedBytes);
            assertThat(more).isEmpty();
            assertThat(stillPreparedBytes).isEqualTo(preparedBytes);
            assertThat(Files.size(file)).isEqualTo(fixture.log().sizeBytes());
            assertThat(fixture.batchesFrom(0)).hasSize(40);
        }
    }

    @Test
    void preparesNothingForALogThatIsForcedRarelyOrWithMuch(@TempDir Path directory) throws IOException {
        try (LogFixture fixture = LogFixture.withoutWal(directory, TopicConfig.defaults())) {
            appendAndFlush(fixture, 5, 200, 100);
            assertThat(fixture.log().preallocationTask()).isEmpty();

            appendAndFlush(fixture, 20, 20, 100_000);
            assertThat(fixture.log().preallocationTask()).isEmpty();
        }
    }

    @Test
    void preallocatesNoMoreThanTheBrokersBudget(@TempDir Path directory) throws IOException {
        try (LogFixture fixture = LogFixture.withoutWal(directory, TopicConfig.defaults())) {
            PreallocationBudget budget =
                    fixture.log().components().state().environment().preallocation();
            assertThat(budget.tryReserve(PreallocationBudget.MAX_BYTES)).isTrue();
            appendAndFlush(fixture, 20, 20, 100);
            assertThat(fixture.log().preallocationTask()).isEmpty();

            budget.release(PreallocationBudget.MAX_BYTES);
            fixture.log().preallocationTask().orElseThrow().run();

            assertThat(budget.tryReserve(PreallocationBudget.MAX_BYTES)).isFalse();
            fixture.clock.advanceMs(6_000);
            fixture.log().releaseIdleResources();
            assertThat(budget.tryReserve(PreallocationBudget.MAX_BYTES)).isTrue();
        }
    }

    @Test
    void preallocatesNothingForFlushesThatCouldUseTheWal(@TempDir Path directory) throws IOException {
        try (LogFixture fixture = new LogFixture(directory, TopicConfig.defaults())) {
            appendAndFlush(fixture, 20, 20, 100);

            assertThat(fixture.log().preallocationTask()).isEmpty();
        }
    }

    private static void appendAndFlush(LogFixture fixture, int times, int everyMs, int valueBytes) throws IOException {
        for (int i = 0; i < times; i++) {
            fixture.append(fixture.batch(1, valueBytes));
            fixture.flush();
            fixture.clock.advanceMs(everyMs);
        }
    }
}
