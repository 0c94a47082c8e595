package io.millrace.server.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.server.bootstrap.InstallationHistory.Moment;
import io.millrace.testkit.Rounds;
import io.millrace.testkit.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A share of the {@link DamageTrial}s: a {@link Damage#sample} of the single damages, and some seeds of {@link DamageSearch}. */
@Tag("slow")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class DamagedInstallationTest {
    private final List<String> violations = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({"STOPPED, EARLIER_STOP", "KILLED, EARLIER_RUN"})
    void survivesEachSingleDamage(Moment end, Moment older, @TempDir Path directory) throws Exception {
        InstallationHistory history = new InstallationHistory(directory, 0);
        List<Damage> damages = Damage.sample(Damage.allOfLogDirectories(history.at(end), history.at(older)), 4);

        for (Damage damage : damages) {
            DamageTrial trial = new DamageTrial(history, end, older);
            trial.apply(damage);
            violations.addAll(trial.run(false));
        }

        assertThat(damages).isNotEmpty();
        assertNoViolations();
    }

    @Test
    void survivesRandomDamagesAndPairs(@TempDir Path directory) throws Exception {
        int trials = Rounds.of("damage.trials", 16, 200);
        long firstSeed = Seeds.random("damage", 0).nextInt(1_000_000) * 1_000L;

        DamageSearch.run(directory, firstSeed, done -> done < trials, violations::add);

        assertNoViolations();
    }

    private void assertNoViolations() {
        assertThat(violations)
                .withFailMessage(() -> String.join("\n", violations))
                .isEmpty();
    }
}
