package io.millrace.http.stream;

import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.QueryParameters;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.cluster.OffsetSelector;
import io.millrace.http.cluster.RoutedOffsets;
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.OffsetService.OffsetQuery;
import io.millrace.partition.service.PartitionRef;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The start of a stream: after the last event of an earlier stream, or at an offset or a timestamp. Immutable.
 *
 * @param resumed the positions of an earlier stream by partition; empty for a new stream
 */
record StreamStart(Map<Integer, Long> resumed, List<Integer> partitions, boolean allPartitions, OffsetSelector from) {
    private static final int ALL = -1;
    private static final Pattern OFFSET = Pattern.compile("\\d+");
    private static final Pattern POSITION = Pattern.compile("\\d{1,9}:\\d{1,18}");

    static StreamStart of(MultiMap query, Map<Integer, Long> resumed, TopicRegistration topic) {
        QueryParameters parameters = new QueryParameters(query::get);
        List<Integer> partitions = new ArrayList<>();
        int partition =
                (int) parameters.number("partition", ALL, 0, topic.partitions().size() - 1L);
        if (partition == ALL) {
            topic.partitions().forEach(each -> partitions.add(each.partition()));
        } else {
            partitions.add(partition);
        }
        return new StreamStart(resumed, partitions, partition == ALL, from(query));
    }

    /** Returns this start with the earliest offset for the partitions that it does not resume. */
    StreamStart orEarliest() {
        return new StreamStart(resumed, partitions, allPartitions, new OffsetSelector.Earliest());
    }

    /** A bare number is an offset. The {@code timestamp} parameter is a separate way to give a time. */
    private static OffsetSelector from(MultiMap query) {
        if (query.contains("timestamp")) {
            return OffsetSelector.parse("timestamp", "timestamp:" + query.get("timestamp"));
        }
        String from = query.contains("from") ? query.get("from") : "latest";
        return OffsetSelector.parse("from", OFFSET.matcher(from).matches() ? "offset:" + from : from);
    }

    /** Formats an event ID: the comma-separated {@code partition:offset} of each partition's next record. */
    static String write(Map<Integer, Long> positions) {
        StringBuilder id = new StringBuilder();
        positions.forEach((partition, offset) ->
                id.append(id.isEmpty() ? "" : ",").append(partition).append(':').append(offset));
        return id.toString();
    }

    /** Ignores what is not an event ID, such as a client's initial 0, because a group has its committed offsets. */
    static Map<Integer, Long> readForGroup(@Nullable String id, TopicRegistration topic) {
        boolean isEventId = id != null && Arrays.stream(id.split(",", -1)).allMatch(POSITION.asMatchPredicate());
        return isEventId ? read(id, topic) : Map.of();
    }

    /** Parses an event ID, without the partitions that the topic does not have. */
    static Map<Integer, Long> read(@Nullable String id, TopicRegistration topic) {
        if (id == null || id.isEmpty()) {
            return Map.of();
        }
        Map<Integer, Long> positions = new LinkedHashMap<>();
        for (String part : id.split(",", -1)) {
            String[] pair = part.split(":", -1);
            if (pair.length != 2) {
                throw new RequestRejectedException(
                        ProblemCode.BAD_PARAMETER, "Last-Event-ID '" + id + "' is not a valid stream event ID.");
            }
            positions.put(
                    (int) QueryParameters.number("Last-Event-ID", pair[0], 0, Integer.MAX_VALUE),
                    QueryParameters.number("Last-Event-ID", pair[1], 0, Long.MAX_VALUE));
        }
        positions.keySet().removeIf(partition -> topic.partition(partition).isEmpty());
        return positions;
    }

    /** Returns the first offset to send for each partition. */
    Future<Map<Integer, Long>> positions(TopicRegistration topic, RoutedOffsets offsets, FetchIsolation isolation) {
        Map<Integer, Long> positions = new LinkedHashMap<>();
        List<Future<?>> found = new ArrayList<>();
        for (int partition : partitions) {
            positions.put(partition, 0L); // Keeps the order of the partitions.
            found.add(position(new PartitionRef(topic.id(), topic.name(), partition, -1), offsets, isolation)
                    .onSuccess(offset -> positions.put(partition, offset)));
        }
        return Future.all(found).map(positions);
    }

    private Future<Long> position(PartitionRef place, RoutedOffsets offsets, FetchIsolation isolation) {
        Long behind = resumed.get(place.partition());
        if (behind != null) {
            return Future.succeededFuture(behind);
        }
        if (allPartitions && !resumed.isEmpty() && place.partition() > Collections.max(resumed.keySet())) {
            // The partition was added after the last event.
            return offsets.find(place, new OffsetQuery.Earliest()).map(Problems::valueOf);
        }
        return from.resolve(offsets, place, isolation).map(Problems::valueOf);
    }
}
