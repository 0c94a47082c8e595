package io.millrace.http.admin;

import io.millrace.http.ApiRequest;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The requested sort order of a topic list. Immutable. */
record TopicOrder(Sorting sorting) {
    private static final List<String> KNOWN = List.of("name", "partitions", "size", "rate", "records");

    static TopicOrder of(ApiRequest request) {
        return new TopicOrder(Sorting.of(request, KNOWN));
    }

    /** Returns whether sorting requires metrics in addition to metadata. */
    boolean needsMetrics() {
        return !List.of("name", "partitions").contains(sorting.by());
    }

    List<TopicRegistration> sorted(List<TopicRegistration> topics, Map<String, JsonObject> figures) {
        Comparator<TopicRegistration> order = switch (sorting.by()) {
            case "partitions" ->
                Comparator.comparingInt(topic -> topic.partitions().size());
            case "size" -> by(figures, "size_bytes");
            case "records" -> by(figures, "records");
            case "rate" -> by(figures, "bytes_in_per_s");
            default -> Comparator.comparing(TopicRegistration::name);
        };
        return topics.stream()
                .sorted(sorting.directed(order).thenComparing(TopicRegistration::name))
                .toList();
    }

    private static Comparator<TopicRegistration> by(Map<String, JsonObject> figures, String field) {
        JsonObject none = new JsonObject();
        return Comparator.comparingDouble(topic -> Objects.requireNonNullElse(
                figures.getOrDefault(topic.name(), none).getDouble(field), -1.0));
    }
}
