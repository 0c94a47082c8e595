package io.millrace.monitoring.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.millrace.monitoring.clients.ClientMetricsStore;
import io.millrace.monitoring.clients.ClientMetricsStore.Figure;
import io.millrace.testkit.ManualClock;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** No metric name that a client pushes can break the scrape. */
class ClientFiguresTest {
    private final ManualClock clock = new ManualClock(1_000);
    private final ClientMetricsStore clients = new ClientMetricsStore(clock);
    private final Scraper scraper =
            new Scraper(new PrometheusMeterRegistry(PrometheusConfig.DEFAULT), List.of(clients));

    private List<String> shown() {
        return scraper.scrape("text/plain")
                .lines()
                .filter(line -> line.startsWith("# TYPE "))
                .map(line -> line.split(" ", -1)[2])
                .toList();
    }

    private void send(String... names) {
        List<Figure> figures = List.of(names).stream()
                .map(name -> new Figure(name, Map.of("client_id", "x", "node id", "1", "", "é"), -1.5))
                .toList();
        assertThat(clients.put(new UUID(1, names.length), "till \"7\"\n", "127.0.0.1", figures, 100))
                .isTrue();
    }

    @Test
    void theMetricsOfAllClientsAreLimitedInBytes() {
        ClientMetricsStore limited = new ClientMetricsStore(100_000, clock);
        List<Figure> large = List.of(new Figure("a", Map.of("topic", "x".repeat(60_000)), 1));
        assertThat(limited.put(new UUID(0, 1), "first", "host", large, 100)).isTrue();

        assertThat(limited.put(new UUID(0, 2), "second", "host", large, 100)).isFalse();
        assertThat(limited.put(new UUID(0, 1), "first", "host", large, 100)).isTrue();
    }

    @Test
    void noNameSpoilsTheOthers() {
        send(
                "org.apache.kafka.producer.record.queue.time.avg",
                "a.total",
                "a",
                "b.info",
                "b",
                "c_bucket",
                "é",
                "",
                "1");

        assertThat(shown())
                .contains("kafka_client_producer_record_queue_time_avg", "kafka_client_b_info_value", "kafka_client_b");
    }

    @Test
    void silentClientsAreForgotten() {
        send("a");
        assertThat(shown()).containsExactly("kafka_client_a");

        clock.advanceMs(301);

        assertThat(shown()).isEmpty();
    }

    @Test
    void thereIsRoomForAThousandClients() {
        for (int client = 0; client < 1_000; client++) {
            assertThat(clients.put(new UUID(2, client), "c", "h", List.of(), 100))
                    .isTrue();
        }
        assertThat(clients.put(new UUID(3, 3), "c", "h", List.of(), 100)).isFalse();
        assertThat(clients.put(new UUID(2, 3), "c", "h", List.of(), 100)).isTrue();
    }
}
