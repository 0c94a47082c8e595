package io.millrace.feature.balancer.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ConfigAgeTest {
    private static final Map<Integer, Map<String, String>> CORDONED = Map.of(4, Map.of("cordoned.log.dirs", "*"));

    private final ConfigAge age = new ConfigAge();

    @Test
    void trustsNoReportAtFirstBecauseTheConfigsMayJustHaveChanged() {
        age.observe(Map.of(), 100_000);

        assertThat(age.precedesReport(0)).isFalse();
    }

    @Test
    void trustsOnlyReportsFromAfterACordonWasRemoved() {
        age.observe(CORDONED, 0);
        age.observe(Map.of(), 60_000);

        age.observe(Map.of(), 70_000);

        assertThat(age.precedesReport(9_000)).isFalse();
        assertThat(age.precedesReport(2_000)).isTrue();
    }
}
