package io.millrace.feature.mirror.http;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.millrace.feature.mirror.http.LinkStatus.Failure;
import io.millrace.feature.mirror.http.LinkStatus.Partition;
import io.millrace.feature.mirror.http.LinkStatus.Topic;
import io.millrace.feature.mirror.runtime.LinkHealth;
import io.millrace.feature.mirror.runtime.MirrorService;
import io.millrace.feature.mirror.runtime.MirroredPartition;
import io.millrace.http.ApiRequest;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.mirror.MirrorLink;
import io.millrace.metadata.mirror.NameFilter;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates mirror progress from all brokers, each of which reports the partitions it leads. Thread-safe because its
 * dependencies are.
 */
final class MirrorStatus {
    private static final String NAME = "mirror-status";

    private static final NameFilter NO_NAMES = new NameFilter(List.of(), List.of());

    private final MirrorService mirrors;
    private final ClusterView cluster;
    private final ScatterGather nodes;

    /** What a broker reports about one partition or, without a partition, one error. */
    private record Row(
            String link,
            String topic,
            @JsonInclude(NON_NULL) @Nullable String kind,
            @JsonInclude(NON_NULL) @Nullable Integer partition,
            long end,
            long bytes,
            @Nullable Long sourceEnd,
            long lagRecords,
            long lagMs,
            boolean lagKnown,
            boolean initialSync,
            @Nullable String error) {
        static Row failure(String link, String topic, String kind, String error) {
            return new Row(link, topic, kind, null, 0, 0, null, 0, 0, false, false, error);
        }

        Partition toPartition(int number) {
            return new Partition(number, end, bytes, sourceEnd, lagRecords, lagMs, lagKnown, initialSync, error);
        }
    }

    MirrorStatus(MirrorService mirrors, ClusterView cluster, ScatterGather nodes) {
        this.mirrors = mirrors;
        this.cluster = cluster;
        this.nodes = nodes;
        nodes.serveSync(NAME, request -> ofThisNode());
    }

    private List<Row> ofThisNode() {
        List<Row> rows = new ArrayList<>();
        mirrors.links().forEach((name, link) -> {
            link.error().ifPresent(error -> rows.add(Row.failure(name, "", "sync", error)));
            mirrors.errors(name).forEach((topic, error) -> rows.add(Row.failure(name, topic, "sync", error)));
            link.health().offsetErrors().forEach(error -> rows.add(Row.failure(name, "", "offsets", error)));
            link.health().settingsError().ifPresent(error -> rows.add(Row.failure(name, "", "sync", error)));
            link.health()
                    .unmirrored()
                    .forEach((topic, offsets) -> rows.add(
                            Row.failure(name, topic, "left_behind", LinkHealth.describeUnmirrored(topic, offsets))));
            for (MirroredPartition partition : link.partitions().values()) {
                rows.add(new Row(
                        name,
                        partition.topicPartition().topic(),
                        null,
                        partition.topicPartition().partition(),
                        partition.end(),
                        partition.bytes(),
                        partition.sourceEnd() == MirroredPartition.UNKNOWN ? null : partition.sourceEnd(),
                        partition.recordLag(),
                        partition.timeLagMs(),
                        partition.isCurrent() && !link.link().options().paused(),
                        !partition.wasComplete(),
                        partition.error().orElse(null)));
            }
        });
        return rows;
    }

    Future<LinkList> ofAll(ApiRequest request) {
        return nodes.query(NAME, request).map(responses -> {
            List<Row> rows = responses.as(Row.class);
            return new LinkList(
                    cluster.image().mirrors().links().keySet().stream()
                            .sorted()
                            .map(name -> combine(name, rows, responses.unresponsive(), false))
                            .toList(),
                    responses.unresponsive());
        });
    }

    /** One link with its topics and partitions. */
    Future<LinkStatus> of(String link, ApiRequest request) {
        return nodes.query(NAME, request)
                .map(responses -> combine(link, responses.as(Row.class), responses.unresponsive(), true));
    }

    private LinkStatus combine(String name, List<Row> rows, List<Integer> unresponsive, boolean withTopics) {
        Map<String, List<Partition>> partitions = new HashMap<>();
        List<Failure> errors = new ArrayList<>();
        rows.stream().filter(row -> row.link().equals(name)).forEach(row -> {
            if (row.partition() != null) {
                partitions
                        .computeIfAbsent(row.topic(), first -> new ArrayList<>())
                        .add(row.toPartition(row.partition()));
            } else {
                errors.add(new Failure(
                        row.topic(), Objects.toString(row.kind(), "sync"), Objects.requireNonNull(row.error())));
            }
        });
        ClusterImage image = cluster.image();
        Map<String, Topic> byName = new TreeMap<>();
        image.mirrors().topics().forEach((id, mirror) -> {
            if (mirror.link().equals(name)) {
                image.topic(id)
                        .ifPresent(topic -> byName.put(
                                topic.name(),
                                mirror.mirroring()
                                        ? mirroring(topic, partitions.getOrDefault(topic.name(), List.of()))
                                        : new Topic(topic.name(), "own", 0, 0, true, 0, 0, 0, List.of())));
            }
        });
        List<Topic> topics = List.copyOf(byName.values());
        long mirroring = topics.stream().filter(Topic::isMirroring).count();
        MirrorLink link = image.mirrors().links().get(name);
        return new LinkStatus(
                LinkSettings.of(link == null ? new MirrorLink(name, Map.of(), NO_NAMES, NO_NAMES, 0) : link),
                mirroring,
                topics.size() - mirroring,
                topics.stream().mapToLong(Topic::lagRecords).sum(),
                topics.stream().mapToLong(Topic::lagMs).max().orElse(0),
                topics.stream().allMatch(Topic::lagKnown) && !lacksTopics(errors, byName.keySet()),
                partitions.values().stream()
                        .flatMap(List::stream)
                        .filter(partition -> partition.error() != null)
                        .count(),
                errors,
                withTopics ? topics : List.of(),
                unresponsive);
    }

    /** Whether topics may not have been created here, yet or because of an error. Their records are missing from the lag of the link. */
    private static boolean lacksTopics(List<Failure> errors, Set<String> linked) {
        return linked.isEmpty()
                || errors.stream()
                        .filter(error -> error.kind().equals("sync"))
                        .map(Failure::topic)
                        .anyMatch(topic -> !topic.isEmpty() && !linked.contains(topic));
    }

    /** A partition without a report, or without a recent response of the source, has an unknown lag and not a lag of zero. */
    private static Topic mirroring(TopicRegistration topic, List<Partition> partitions) {
        long known = partitions.stream()
                .filter(Partition::lagKnown)
                .map(Partition::partition)
                .distinct()
                .count();
        return new Topic(
                topic.name(),
                "follows",
                partitions.stream().mapToLong(Partition::lagRecords).sum(),
                partitions.stream().mapToLong(Partition::lagMs).max().orElse(0),
                known == topic.partitions().size(),
                partitions.stream().mapToLong(Partition::end).sum(),
                partitions.stream().mapToLong(Partition::bytes).sum(),
                partitions.stream()
                        .mapToLong(partition -> Objects.requireNonNullElse(partition.sourceEnd(), 0L))
                        .sum(),
                partitions.stream()
                        .sorted(Comparator.comparingInt(Partition::partition))
                        .toList());
    }
}
