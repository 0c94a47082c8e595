package io.millrace.http.proxy;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;
import static io.millrace.http.RequiredPermissions.CHECKED_BY_RESOURCE;
import static io.millrace.http.RequiredPermissions.NONE;
import static io.millrace.http.RequiredPermissions.onTopic;
import static io.millrace.security.access.Operation.DESCRIBE;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.millrace.common.config.ConfigValue;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.Problems;
import io.millrace.http.RoutePermission;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.RoutedOffsets;
import io.millrace.http.json.Range;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.CreateTopic;
import io.millrace.metadata.service.ConfigService;
import io.millrace.metadata.service.TopicService;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.OffsetService.OffsetQuery;
import io.millrace.partition.service.PartitionRef;
import io.millrace.security.access.Operation;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Serves topics, partitions, offsets and brokers, and creates topics. Thread-safe because it has no mutable state. */
public final class TopicResource {

    public record About(String name, String version, String bridgeVersion, String clusterId) {}

    record BrokerIds(Set<Integer> brokers) {}

    record ReplicaMetadata(int broker, boolean leader, boolean inSync) {}

    record PartitionMetadata(int partition, int leader, List<ReplicaMetadata> replicas) {
        static PartitionMetadata of(PartitionRegistration partition) {
            List<ReplicaMetadata> replicas = partition.replicas().stream()
                    .map(id -> new ReplicaMetadata(
                            id, id == partition.leader(), partition.isr().contains(id)))
                    .toList();
            return new PartitionMetadata(partition.partition(), partition.leader(), replicas);
        }
    }

    record TopicMetadata(
            String name,
            @JsonInclude(NON_NULL) @Nullable Map<String, @Nullable String> configs,
            List<PartitionMetadata> partitions) {}

    record OffsetRange(long beginningOffset, long endOffset) {}

    record NewTopic(
            String topicName,
            @Range(min = 1, max = 10_000) @Nullable Integer partitionsCount,
            @Range(min = 1, max = Short.MAX_VALUE) @Nullable Integer replicationFactor,
            Map<String, @Nullable String> configs) {}

    record CreatedTopic(
            String topicName,
            int partitionsCount,
            boolean dryRun,
            List<PartitionMetadata> partitions,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> warnings) {}

    private final ClusterView cluster;
    private final TopicViews views;
    private final TopicService topics;
    private final ConfigService configs;
    private final RoutedOffsets offsets;
    private final String version;

    /**
     * Creates the resource.
     *
     * @param version the human-readable broker version
     */
    public TopicResource(
            ClusterView cluster, TopicService topics, ConfigService configs, RoutedOffsets offsets, String version) {
        this.cluster = cluster;
        this.views = new TopicViews(cluster);
        this.topics = topics;
        this.configs = configs;
        this.offsets = offsets;
        this.version = version;
    }

    public void addTo(RouteTable.Builder routes) {
        routes.get("/", NONE, "Returns basic broker information, or the console for browsers")
                .operationId("info")
                .produces("text/html")
                .returns(String.class)
                .produces(ApiReply.JSON)
                .handleSync(About.class, this::about);
        routes.get("/api", NONE, "Returns the broker's identity, version and cluster")
                .handleSync(About.class, this::about);
        routes.get("/brokers", NONE, "Lists broker IDs")
                .negotiatesKafkaV2()
                .handleSync(
                        BrokerIds.class,
                        request -> new BrokerIds(
                                new TreeSet<>(cluster.image().brokers().keySet())));
        routes.get("/topics", CHECKED_BY_RESOURCE, "Lists topic names")
                .operationId("listTopics")
                .negotiatesKafkaV2()
                .handleList(String.class, this::list);
        routes.get("/topics/{topic}", onTopic(DESCRIBE), "Describes a topic's configs and partitions")
                .operationId("getTopic")
                .negotiatesKafkaV2()
                .handleSync(TopicMetadata.class, this::describe);
        routes.get(
                        "/topics/{topic}/partitions",
                        onTopic(DESCRIBE),
                        "Lists the partitions of a topic and their replicas")
                .operationId("listPartitions")
                .negotiatesKafkaV2()
                .handleList(
                        PartitionMetadata.class, request -> Future.succeededFuture(partitions(views.topic(request))));
        routes.get("/topics/{topic}/partitions/{partition}", onTopic(DESCRIBE), "Describes a partition")
                .operationId("getPartition")
                .negotiatesKafkaV2()
                .handleSync(PartitionMetadata.class, request -> PartitionMetadata.of(views.partition(request)));
        routes.get(
                        "/topics/{topic}/partitions/{partition}/offsets",
                        onTopic(DESCRIBE),
                        "Returns the beginning and end offsets of a partition")
                .operationId("getOffsets")
                .negotiatesKafkaV2()
                .handle(OffsetRange.class, this::offsets);
        routes.post("/admin/topics", CHECKED_BY_RESOURCE, "Creates a topic")
                .operationId("createTopic")
                .creates()
                .handle(NewTopic.class, CreatedTopic.class, this::create);
    }

    private About about(ApiRequest request) {
        return new About("Millrace", version, version, cluster.image().clusterId());
    }

    private Future<List<String>> list(ApiRequest request) {
        return Future.succeededFuture(views.image(request)
                .topicsAndViews()
                .map(TopicRegistration::name)
                .sorted()
                .toList());
    }

    private TopicMetadata describe(ApiRequest request) {
        TopicRegistration topic = views.topic(request);
        if (!request.permissions().has(RoutePermission.onTopic(Operation.DESCRIBE_CONFIGS, topic.name()))) {
            return new TopicMetadata(topic.name(), null, partitions(topic));
        }
        Map<String, @Nullable String> values = new LinkedHashMap<>();
        for (ConfigValue value : configs.describe(topic)) {
            values.put(value.key().name(), value.value().orElse(null));
        }
        return new TopicMetadata(topic.name(), values, partitions(topic));
    }

    private static List<PartitionMetadata> partitions(TopicRegistration topic) {
        return topic.partitions().stream().map(PartitionMetadata::of).toList();
    }

    private Future<OffsetRange> offsets(ApiRequest request) {
        TopicRegistration topic = views.topic(request);
        PartitionRegistration partition = views.partition(request);
        PartitionRef place = new PartitionRef(topic.id(), topic.name(), partition.partition(), -1);
        return offsets.find(place, new OffsetQuery.Earliest())
                .compose(first -> offsets.find(place, new OffsetQuery.Latest(FetchIsolation.HIGH_WATERMARK))
                        .map(end -> new OffsetRange(Problems.valueOf(first), Problems.valueOf(end))));
    }

    private Future<CreatedTopic> create(ApiRequest request, NewTopic body) {
        String name = body.topicName();
        request.permissions().requireCreation(name);
        int partitions = Objects.requireNonNullElse(body.partitionsCount(), CreateTopic.DEFAULT);
        int replicas = Objects.requireNonNullElse(body.replicationFactor(), CreateTopic.DEFAULT);
        var settings = ConfigChanges.of(body.configs());
        boolean dryRun = request.dryRun();
        CreateTopic command = new CreateTopic(name, partitions, replicas, Map.of(), settings)
                .byReaderOf(request.permissions()::mayRead)
                .byWriterOf(request.permissions()::mayWrite);
        return topics.create(List.of(command), dryRun).compose(outcomes -> {
            TopicRegistration created = Problems.valueOf(outcomes.get(0));
            return configs.warnings(created)
                    .map(warnings -> new CreatedTopic(
                            created.name(),
                            created.partitions().size(),
                            dryRun,
                            partitions(created),
                            ConfigChanges.warnings(body.configs(), warnings)));
        });
    }
}
