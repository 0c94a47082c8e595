package io.millrace.monitoring.prometheus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.millrace.common.metrics.MetricsSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScraperTest {
    private static final String TEXT = "text/plain; version=0.0.4";
    private static final String OPEN_METRICS = "application/openmetrics-text; version=1.0.0";

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private volatile MetricsSource source = out -> {};
    private final Scraper scraper = new Scraper(registry, List.of(out -> source.addTo(out)));

    private List<String> scrape(MetricsSource current) {
        source = current;
        return scraper.scrape(TEXT).lines().toList();
    }

    private static MetricsSource gaugeAndCounter(long value) {
        return out -> {
            out.gauge("open_count", "Open").sample(value, "ackType", "Accept");
            out.counter("written_total", "Written").sample(value);
        };
    }

    @Test
    void registersGaugesAndCountersAsMetersThatFollowTheirSource() {
        scrape(gaugeAndCounter(1));

        List<String> lines = scrape(gaugeAndCounter(2));

        assertThat(lines)
                .containsExactly(
                        "# HELP open_count Open",
                        "# TYPE open_count gauge",
                        "open_count{ackType=\"Accept\"} 2.0",
                        "# HELP written_total Written",
                        "# TYPE written_total counter",
                        "written_total 2.0");
        assertThat(registry.get("open_count").gauge().value()).isEqualTo(2);
        assertThat(registry.get("written_total").functionCounter().count()).isEqualTo(2);
    }

    @Test
    void removesSeriesThatTheSourceNoLongerReports() {
        scrape(out -> out.gauge("size", "Size").sample(1, "directory", "a").sample(2, "topic", "orders"));

        List<String> lines = scrape(out -> out.gauge("size", "Size"));

        assertThat(lines).isEmpty();
        assertThat(registry.getMeters()).isEmpty();
    }

    @Test
    void exportsASeriesAgainWhenItReturns() {
        List<String> before = scrape(gaugeAndCounter(1));
        scrape(out -> {});

        assertThat(scrape(gaugeAndCounter(1))).isNotEmpty().isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"topic", "consumergroup", "group", "client_id"})
    void registersNoMeterForAnEntity(String label) {
        List<String> lines = scrape(out -> out.gauge("lag", "Lag").sample(3, "host", "a", label, "b"));

        assertThat(lines).last().asString().contains(label + "=\"b\"").endsWith(" 3.0");
        assertThat(registry.getMeters()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {TEXT, OPEN_METRICS})
    void exportsATotalAndItsTopicsAsOneFamily(String mediaType) {
        source = out -> out.counter("bytes_total", "Bytes").sample(5).sample(3, "topic", "orders");

        List<String> lines = scraper.scrape(mediaType).lines().toList();

        assertThat(lines).containsSequence("bytes_total 5.0", "bytes_total{topic=\"orders\"} 3.0");
        assertThat(lines).filteredOn(line -> line.startsWith("# TYPE")).hasSize(1);
        assertThat(registry.getMeters()).hasSize(1);
    }

    @Test
    void keepsTheNameOfACounterWithoutTheTotalSuffix() {
        List<String> lines = scrape(out -> out.counter("flush_count", "Flushes").sample(4));

        assertThat(lines).containsSequence("# TYPE flush_count untyped", "flush_count 4.0");
    }

    @Test
    void scrapesAgainAfterASourceHasFailed() {
        assertThatIllegalStateException()
                .isThrownBy(() -> scrape(out -> out.gauge("twice", "").gauge("twice", "")));

        assertThat(scrape(gaugeAndCounter(1))).contains("written_total 1.0");
    }

    @Test
    void concurrentScrapesEachReturnTheirOwnSamples() {
        AtomicInteger scrapes = new AtomicInteger();
        source = out -> {
            int number = scrapes.incrementAndGet();
            out.gauge("number", "Number").sample(number).sample(number, "topic", "a");
        };

        List<String> bodies = IntStream.range(0, 200)
                .parallel()
                .mapToObj(index -> scraper.scrape(TEXT))
                .toList();

        assertThat(bodies)
                .doesNotHaveDuplicates()
                .allSatisfy(body -> assertThat(body).containsPattern("number (\\S+)\nnumber\\{topic=\"a\"} \\1\n"));
    }
}
