package io.millrace.cli.records.consume;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.cli.client.ClientOptions;
import io.millrace.testkit.ManualClock;
import java.util.Map;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.metrics.Metrics;
import org.junit.jupiter.api.Test;

class EmptyPollTimeoutTest {
    /** Polls for a minute without records, while a broker sends this much each second. */
    private static void poll(int bytesPerSecond, int responsesPerSecond) {
        ManualClock clock = new ManualClock(0);
        EmptyPollTimeout timeout = new EmptyPollTimeout(clock, new ClientOptions());
        try (Metrics traffic = new Metrics()) {
            Map.of("incoming-byte-total", bytesPerSecond, "response-total", responsesPerSecond)
                    .forEach((name, rate) -> traffic.addMetric(
                            traffic.metricName(name, "consumer-node-metrics", Map.of("node-id", "node-1")),
                            (config, nowMs) -> rate * clock.nowMs() / 1_000.0));
            var consumer = new MockConsumer<byte[], byte[]>("none") {
                @Override
                public synchronized Map<MetricName, ? extends Metric> metrics() {
                    return traffic.metrics();
                }
            };
            for (int second = 0; second < 60; second++) {
                clock.advanceMs(1_000);
                timeout.check(consumer, true, () -> " Continue at 7.");
            }
        }
    }

    @Test
    void waitsForAResponseThatKeepsArriving() {
        assertThatCode(() -> poll(100_000, 0)).doesNotThrowAnyException();
    }

    @Test
    void timesOutIfOnlyEmptyResponsesArrive() {
        assertThatThrownBy(() -> poll(10_000, 100)).hasMessageContaining("15 s").hasMessageEndingWith("Continue at 7.");
    }
}
