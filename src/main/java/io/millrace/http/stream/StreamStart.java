package io.millrace.http.stream;

import io.millrace.common.Outcome;
import io.millrace.http.QueryParameters;
import io.millrace.http.cluster.OffsetSelector;
import io.millrace.http.cluster.RoutedOffsets;
import io.millrace.metadata.TopicRegistration;
import io.millrace.service.consume.ReadLimits;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The partitions of a stream without a group. It starts after an earlier stream's last event, or at an offset or a timestamp. */
final class StreamStart implements PartitionSource {
    private static final int ALL = -1;
    private static final Pattern OFFSET = Pattern.compile("\\d+");

    private final RoutedOffsets offsets;
    private final StreamFormat format;
    private final int onlyPartition;
    private final OffsetSelector from;
    private Optional<Map<Integer, Long>> resumed = Optional.empty();

    StreamStart(MultiMap query, TopicRegistration topic, RoutedOffsets offsets, StreamFormat format) {
        this.offsets = offsets;
        this.format = format;
        this.onlyPartition = (int) new QueryParameters(query::get)
                .number("partition", ALL, 0, topic.partitions().size() - 1L);
        this.from = from(query);
    }

    /** A bare number is an offset. The {@code timestamp} parameter is a separate way to give a time. */
    private static OffsetSelector from(MultiMap query) {
        if (query.contains("timestamp")) {
            return OffsetSelector.parse("timestamp", "timestamp:" + query.get("timestamp"));
        }
        String from = query.contains("from") ? query.get("from") : "latest";
        return OffsetSelector.parse("from", OFFSET.matcher(from).matches() ? "offset:" + from : from);
    }

    private List<Integer> partitions(TopicRegistration topic) {
        return onlyPartition == ALL
                ? IntStream.range(0, topic.partitions().size()).boxed().toList()
                : List.of(onlyPartition);
    }

    @Override
    public void resume(Map<Integer, Long> known) {
        resumed = Optional.of(known);
    }

    @Override
    public Future<Boolean> update(TopicRegistration topic, StreamPositions positions) {
        if (!positions.offsets().isEmpty()) {
            if (onlyPartition == ALL) {
                IntStream.range(positions.offsets().size(), topic.partitions().size())
                        .forEach(added -> positions.move(added, 0));
            }
            return Future.succeededFuture(false);
        }
        Map<Integer, Long> known = resumed.orElse(Map.of());
        int highest = known.keySet().stream().reduce(-1, Math::max);
        return StreamOffsets.findEach(topic, partitions(topic), partition -> {
                    Long offset = known.get(partition.partition());
                    return offset != null
                            ? Future.succeededFuture(Outcome.done(offset))
                            : startOf(partition.partition() > highest).resolve(offsets, partition, format.isolation());
                })
                .map(start -> {
                    positions.assign(start);
                    return true;
                });
    }

    /** A client that resumes gets the partitions that were added since from their beginning. In the application API, any other one too. */
    private OffsetSelector startOf(boolean afterKnownPartitions) {
        boolean isNew = resumed.filter(known ->
                        format.hasNotices() || known.isEmpty() || (onlyPartition == ALL && afterKnownPartitions))
                .isPresent();
        return isNew ? new OffsetSelector.Earliest() : from;
    }

    @Override
    public boolean skips(long timestampMs) {
        return from.isAfter(timestampMs);
    }

    @Override
    public int updateIntervalMs() {
        return ReadLimits.KEEP_ALIVE_MS;
    }
}
