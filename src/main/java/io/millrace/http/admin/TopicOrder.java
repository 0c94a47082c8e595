package io.millrace.http.admin;

import io.millrace.http.ApiRequest;
import io.millrace.http.admin.TopicStats.TopicMetrics;
import io.millrace.http.cluster.Sorting;
import io.millrace.http.spec.Param;
import io.millrace.metadata.TopicRegistration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The requested sort order of a topic list. Immutable. */
record TopicOrder(Sorting sorting) {
    private static final List<String> KNOWN = List.of("name", "partitions", "size", "rate", "records");

    static final List<Param> QUERY = List.of(
            Param.oneOf("sort", "Field to sort by", KNOWN.toArray(String[]::new)),
            Param.oneOf("order", "Sort order", "asc", "desc"));

    static TopicOrder of(ApiRequest request) {
        return new TopicOrder(Sorting.of(request, KNOWN));
    }

    /** Returns whether sorting requires metrics in addition to metadata. */
    boolean needsMetrics() {
        return !List.of("name", "partitions").contains(sorting.by());
    }

    List<TopicRegistration> sorted(List<TopicRegistration> topics, Map<String, TopicMetrics> metrics) {
        Comparator<TopicRegistration> order = switch (sorting.by()) {
            case "partitions" ->
                Comparator.comparingInt(topic -> topic.partitions().size());
            case "size" -> by(metrics, TopicMetrics::sizeBytes);
            case "records" -> by(metrics, TopicMetrics::records);
            case "rate" -> by(metrics, TopicMetrics::bytesInPerS);
            default -> Comparator.comparing(TopicRegistration::name);
        };
        return topics.stream()
                .sorted(sorting.directed(order).thenComparing(TopicRegistration::name))
                .toList();
    }

    private static Comparator<TopicRegistration> by(
            Map<String, TopicMetrics> metrics, Function<TopicMetrics, @Nullable Number> field) {
        return Comparator.comparingDouble(topic -> Optional.ofNullable(metrics.get(topic.name()))
                .map(field)
                .map(Number::doubleValue)
                .orElse(-1.0));
    }
}
