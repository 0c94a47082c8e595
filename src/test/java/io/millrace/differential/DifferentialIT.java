package io.millrace.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Rounds;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first seeds of {@code scripts/differential-test}, with one restart. */
@Tag("slow")
@Tag("long")
class DifferentialIT {
    private static final int SEEDS = Rounds.of("millrace.differential.seeds", 24, 64);

    @Test
    void findsNoUnlistedDifferenceFromKafka(@TempDir Path home) throws Exception {
        try (Brokers brokers = new Brokers(home)) {
            brokers.start();
            DifferentialSearch search = new DifferentialSearch(brokers);

            search.round(0, SEEDS, System.nanoTime() + Duration.ofMinutes(1).toNanos());

            assertThat(search.differences()).isEmpty();
            assertThat(search.coverage().steps()).isPositive();
        }
    }
}
