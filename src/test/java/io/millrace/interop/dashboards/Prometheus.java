package io.millrace.interop.dashboards;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.HttpProbe;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A Prometheus process that labels its targets as Strimzi's pod monitor does. Owned by one run. */
final class Prometheus implements AutoCloseable {
    static final String CLUSTER = "events";

    private final ChildProcess process;
    private final HttpProbe http;
    private final int targetCount;

    /** @param namespaces the Kubernetes namespace of each target, by its port on the loopback interface */
    Prometheus(Path home, Map<Integer, String> namespaces) throws IOException {
        targetCount = namespaces.size();
        JsonArray targets = new JsonArray();
        namespaces.forEach((port, namespace) -> targets.add(JsonObject.of(
                "targets", JsonArray.of("127.0.0.1:" + port),
                "labels",
                        JsonObject.of(
                                "namespace",
                                namespace,
                                "container",
                                "kafka",
                                "strimzi_io_cluster",
                                CLUSTER,
                                "strimzi_io_name",
                                CLUSTER + "-kafka",
                                "kubernetes_pod_name",
                                CLUSTER + "-kafka-0"))));
        JsonObject job = JsonObject.of(
                "job_name", "brokers", "scrape_interval", "30s", "scrape_timeout", "30s", "static_configs", targets);
        Path config = Files.writeString(
                home.resolve("prometheus.yml"),
                JsonObject.of("scrape_configs", JsonArray.of(job)).encodePrettily());
        String address = "127.0.0.1:" + FreePorts.next();
        process = ChildProcess.start(
                "prometheus",
                List.of(
                        "prometheus",
                        "--config.file=" + config,
                        "--storage.tsdb.path=" + home.resolve("tsdb"),
                        "--web.listen-address=" + address));
        http = HttpProbe.unvalidated("http://" + address);
    }

    /** Waits until rates can be computed. A timeout includes the last scrape error of each target. */
    void awaitTwoScrapes() {
        try {
            Await.slowlyUntil(
                    "every target has been scraped twice",
                    Duration.ofMinutes(2),
                    () -> query("count(sum_over_time(up[5m]) >= 2)").containsValue((double) targetCount));
        } catch (AssertionError timeout) {
            throw new AssertionError(
                    "Scrapes are failing: " + http.get("/api/v1/targets").body(), timeout);
        }
    }

    /** Returns the value of each series, by the labels that both brokers must agree on. */
    Map<String, Double> query(String promql) {
        HttpProbe.Answer response = http.get("/api/v1/query?query=" + URLEncoder.encode(promql, UTF_8));
        if (response.status() != 200) {
            throw new IllegalStateException(promql + " failed: " + response.body());
        }
        Map<String, Double> values = new TreeMap<>();
        for (Object result :
                new JsonObject(response.body()).getJsonObject("data").getJsonArray("result")) {
            JsonObject series = (JsonObject) result;
            String labels = Stream.of("consumergroup", "topic", "partition", "request", "error", "id")
                    .map(series.getJsonObject("metric")::getString)
                    .filter(Objects::nonNull)
                    .collect(Collectors.joining("/"));
            values.merge(labels, Double.parseDouble(series.getJsonArray("value").getString(1)), Double::sum);
        }
        return values;
    }

    @Override
    public void close() {
        process.close();
    }
}
