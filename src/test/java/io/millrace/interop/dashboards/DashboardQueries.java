package io.millrace.interop.dashboards;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Extracts the PromQL of the panels and variables of a Grafana dashboard. Stateless. */
final class DashboardQueries {
    private static final Pattern VARIABLE_QUERY =
            Pattern.compile("query_result\\((.*)\\)|label_values\\((.*),[^,]*\\)");

    private DashboardQueries() {}

    static List<String> of(Path dashboard) throws IOException {
        return queries("", new JsonObject(Files.readString(dashboard)))
                .map(String::strip)
                .distinct()
                .toList();
    }

    private static Stream<String> queries(String field, Object value) {
        if (value instanceof JsonObject object) {
            return object.stream().flatMap(entry -> queries(entry.getKey(), entry.getValue()));
        }
        if (value instanceof JsonArray array) {
            return array.stream().flatMap(element -> queries("", element));
        }
        return switch (field) {
            case "expr" -> Stream.of(value.toString());
            case "query" ->
                VARIABLE_QUERY
                        .matcher(value.toString())
                        .results()
                        .map(match -> match.group(match.group(1) == null ? 2 : 1));
            default -> Stream.empty();
        };
    }

    /** Sets Strimzi's variables to one namespace and topic, and to all brokers, groups and partitions. */
    static String bind(String query, String namespace, String topic) {
        return (query.matches("\\w+") ? query + "{namespace=\"$kubernetes_namespace\"}" : query)
                .replace("$kubernetes_namespace", namespace)
                .replace("$strimzi_cluster_name", Prometheus.CLUSTER)
                .replaceAll("\\$(kafka_)?topic", topic)
                .replaceAll("\\$(kafka_broker|kafka_partition|consumergroup)", ".*");
    }
}
