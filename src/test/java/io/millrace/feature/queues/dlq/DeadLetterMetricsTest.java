package io.millrace.feature.queues.dlq;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.metrics.Exposition;
import io.millrace.testkit.ManualClock;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeadLetterMetricsTest {
    @Test
    void dropsTheSeriesOfAnIdleGroup() {
        ManualClock clock = new ManualClock(0);
        DeadLetterMetrics metrics = new DeadLetterMetrics(clock);
        metrics.of("gone").produced(true, 1);
        metrics.of("busy").produced(true, 1);
        clock.advanceMs(DeadLetterMetrics.IDLE_MS + 1);
        metrics.of("busy").produced(true, 1);
        Exposition out = new Exposition();

        metrics.addTo(out);

        assertThat(out.families().get(0).samples()).containsExactly(new Exposition.Sample(2, List.of("group", "busy")));
    }
}
