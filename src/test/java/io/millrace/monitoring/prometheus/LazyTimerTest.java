package io.millrace.monitoring.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LazyTimerTest {
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final LazyTimer timer = new LazyTimer(registry, "wait_seconds", "Wait", "api", "a");

    @Test
    void exportsNothingBeforeTheFirstValue() {
        assertThat(registry.scrape()).isEmpty();
    }

    @Test
    void countsValuesInCumulativeBucketsOfSeconds() {
        LongStream.of(100_000, 100_001, 30_000_000_000L, 31_000_000_000L).forEach(timer::record);

        assertThat(registry.scrape().lines())
                .contains(
                        "# TYPE wait_seconds histogram",
                        "wait_seconds_bucket{api=\"a\",le=\"1.0E-4\"} 1",
                        "wait_seconds_bucket{api=\"a\",le=\"2.5E-4\"} 2",
                        "wait_seconds_bucket{api=\"a\",le=\"30.0\"} 3",
                        "wait_seconds_bucket{api=\"a\",le=\"+Inf\"} 4",
                        "wait_seconds_count{api=\"a\"} 4",
                        "wait_seconds_sum{api=\"a\"} 61.000200001");
    }

    @Test
    void histogramsWithTheSameNameAndLabelsShareOneSeries() {
        IntStream.range(0, 100)
                .parallel()
                .forEach(index -> new LazyTimer(registry, "wait_seconds", "Wait", "api", "a").record(1));

        assertThat(registry.scrape().lines()).contains("wait_seconds_count{api=\"a\"} 100");
    }
}
