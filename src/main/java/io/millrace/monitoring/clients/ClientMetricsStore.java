package io.millrace.monitoring.clients;

import io.millrace.common.Clock;
import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.MetricsSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.stream.Stream;

/**
 * The latest metrics that clients pushed to this broker, exported with the broker's metrics until they expire.
 * Thread-safe: each client's metrics are one immutable value in a concurrent map.
 */
public final class ClientMetricsStore implements MetricsSource {
    /** A client expires after this many intervals without a push. */
    private static final int MAX_MISSED_PUSHES = 3;

    private static final int MAX_CLIENTS = 1_000;
    private static final int MAX_METRICS = 500;
    private static final String PREFIX = "org.apache.kafka.";
    private static final String HELP = "Metric pushed by clients";
    private static final String TOTAL = "_total";

    /** Name suffixes that have a special meaning in Prometheus. */
    private static final List<String> RESERVED = List.of("_created", "_bucket", "_info", "_");

    private static final int HEAP_DIVISOR = 32;
    private static final int MAX_CLIENT_ID_CHARS = 200;

    /** One metric without its name and labels, and its share of a scrape. */
    private static final int METRIC_BYTES = 256;

    private static final int LABEL_BYTES = 128;

    private final long maxBytes;
    private final Clock clock;
    private final ConcurrentMap<UUID, ClientPush> clients = new ConcurrentHashMap<>();

    public ClientMetricsStore(Clock clock) {
        this(Runtime.getRuntime().maxMemory() / HEAP_DIVISOR, clock);
    }

    /** @param maxBytes the limit on the estimated heap of all clients' metrics */
    public ClientMetricsStore(long maxBytes, Clock clock) {
        this.maxBytes = maxBytes;
        this.clock = clock;
    }

    /**
     * One client metric.
     *
     * @param name the client's name for it, such as {@code org.apache.kafka.producer.record.queue.time.avg}
     * @param labels its dimensions, such as a topic; empty for a client-wide metric
     */
    public record Figure(String name, Map<String, String> labels, double value) {}

    private record ClientPush(String clientId, String host, List<Figure> metrics, long heapBytes, long expiresAtMs) {}

    /**
     * Stores the metrics that a client pushed.
     *
     * @return whether they were stored; the metrics of other clients may have exhausted the limits
     */
    public boolean put(UUID instance, String clientId, String host, List<Figure> figures, int intervalMs) {
        long nowMs = clock.monotonicMs();
        clients.values().removeIf(sent -> sent.expiresAtMs() < nowMs);
        if (clients.size() >= MAX_CLIENTS && !clients.containsKey(instance)) {
            return false;
        }
        List<Figure> kept = figures.size() <= MAX_METRICS ? figures : figures.subList(0, MAX_METRICS);
        String shownId = clientId.substring(0, Math.min(clientId.length(), MAX_CLIENT_ID_CHARS));
        long heapBytes = kept.stream()
                .mapToLong(figure -> heapBytes(figure) + shownId.length())
                .sum();
        long othersBytes = clients.entrySet().stream()
                .filter(client -> !client.getKey().equals(instance))
                .mapToLong(client -> client.getValue().heapBytes())
                .sum();
        if (othersBytes + heapBytes > maxBytes) {
            return false;
        }
        clients.put(
                instance,
                new ClientPush(
                        shownId, host, List.copyOf(kept), heapBytes, nowMs + (long) MAX_MISSED_PUSHES * intervalMs));
        return true;
    }

    private static long heapBytes(Figure figure) {
        return METRIC_BYTES
                + figure.name().length()
                + figure.labels().entrySet().stream()
                        .mapToLong(label -> (long) LABEL_BYTES
                                + label.getKey().length()
                                + label.getValue().length())
                        .sum();
    }

    /** Removes a client that is terminating. */
    public void remove(UUID instance) {
        clients.remove(instance);
    }

    private record ExportedSample(double value, List<String> labels) {}

    @Override
    public void addTo(Exposition out) {
        long nowMs = clock.monotonicMs();
        Map<String, List<ExportedSample>> byName = new TreeMap<>();
        clients.forEach((instance, sent) -> {
            if (sent.expiresAtMs() >= nowMs) {
                for (Figure figure : sent.metrics()) {
                    byName.computeIfAbsent(nameOf(figure), name -> new ArrayList<>())
                            .add(new ExportedSample(figure.value(), labels(instance, sent, figure)));
                }
            }
        });
        byName.forEach((name, all) -> {
            boolean counts = name.endsWith(TOTAL);
            if (counts) {
                out.counter(name, HELP);
                all.stream()
                        .filter(shown -> shown.value() >= 0)
                        .forEach(shown ->
                                out.sample(shown.value(), shown.labels().toArray(String[]::new)));
            } else if (!byName.containsKey(name + TOTAL)) { // Both map to the same Prometheus name.
                out.gauge(name, HELP);
                all.forEach(shown -> out.sample(shown.value(), shown.labels().toArray(String[]::new)));
            }
        });
    }

    /** Returns the Prometheus name of a metric. A client cannot choose a name that would break other metrics. */
    private static String nameOf(Figure figure) {
        String name = "kafka_client_" + sanitize(figure.name());
        return RESERVED.stream().anyMatch(name::endsWith) ? name + "_value" : name;
    }

    /** Client labels that collide with the broker's labels are renamed. */
    private static List<String> labels(UUID instance, ClientPush sent, Figure figure) {
        Map<String, String> labels = new TreeMap<>();
        figure.labels().forEach((name, value) -> labels.put("of_" + sanitize(name), value));
        labels.put("client_id", sent.clientId());
        labels.put("client_instance_id", instance.toString());
        labels.put("host", sent.host());
        return labels.entrySet().stream()
                .flatMap(label -> Stream.of(label.getKey(), label.getValue()))
                .toList();
    }

    /** Converts a name to a valid Prometheus name. */
    private static String sanitize(String name) {
        String own = name.startsWith(PREFIX) ? name.substring(PREFIX.length()) : name;
        return own.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9_]+", "_");
    }
}
