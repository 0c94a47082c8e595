package io.millrace.http.proxy;

import static io.millrace.http.BodySchema.number;
import static io.millrace.http.BodySchema.object;
import static io.millrace.http.BodySchema.stringMap;
import static io.millrace.http.BodySchema.text;
import static io.millrace.http.RequiredPermissions.CHECKED_BY_RESOURCE;
import static io.millrace.http.RequiredPermissions.NONE;
import static io.millrace.http.RequiredPermissions.onTopic;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.common.config.ConfigValue;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.JsonFields;
import io.millrace.http.MediaTypes;
import io.millrace.http.Problems;
import io.millrace.http.RoutePermission;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.RoutedOffsets;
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
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Serves topics, partitions, offsets and brokers, and creates topics. Thread-safe because it has no mutable state. */
public final class TopicResource {
    private static final int CREATED = 201;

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
        routes.get("/", NONE, this::about)
                .operationId("info")
                .get("/api", NONE, this::about)
                .get("/brokers", NONE, this::brokers)
                .get("/topics", CHECKED_BY_RESOURCE, this::list)
                .operationId("listTopics")
                .get("/topics/{topic}", onTopic(DESCRIBE), this::describe)
                .operationId("getTopic")
                .get("/topics/{topic}/partitions", onTopic(DESCRIBE), this::partitions)
                .operationId("listPartitions")
                .get("/topics/{topic}/partitions/{partition}", onTopic(DESCRIBE), this::partition)
                .operationId("getPartition")
                .get("/topics/{topic}/partitions/{partition}/offsets", onTopic(DESCRIBE), this::offsets)
                .operationId("getOffsets")
                .post("/admin/topics", CHECKED_BY_RESOURCE, this::create, "dry_run")
                .body(object().withRequired("topic_name", text())
                        .with("partitions_count", number())
                        .with("replication_factor", number())
                        .with("configs", stringMap()))
                .operationId("createTopic");
    }

    private Future<ApiReply> about(ApiRequest request) {
        return Future.succeededFuture(ApiReply.json(new JsonObject()
                .put("name", "Millrace")
                .put("version", version)
                .put("bridge_version", version)
                .put("cluster_id", cluster.image().clusterId())));
    }

    private Future<ApiReply> brokers(ApiRequest request) {
        JsonArray ids = new JsonArray();
        new TreeSet<>(cluster.image().brokers().keySet()).forEach(ids::add);
        return reply(request, new JsonObject().put("brokers", ids).toBuffer());
    }

    private Future<ApiReply> list(ApiRequest request) {
        JsonArray names = new JsonArray();
        views.image(request)
                .topicsAndViews()
                .map(TopicRegistration::name)
                .sorted()
                .forEach(names::add);
        return reply(request, names.toBuffer());
    }

    private Future<ApiReply> describe(ApiRequest request) {
        TopicRegistration topic = views.topic(request);
        JsonObject described = new JsonObject().put("name", topic.name());
        if (request.permissions().has(RoutePermission.onTopic(Operation.DESCRIBE_CONFIGS, topic.name()))) {
            JsonObject settings = new JsonObject();
            for (ConfigValue value : configs.describe(topic)) {
                settings.put(value.key().name(), value.value().orElse(null));
            }
            described.put("configs", settings);
        }
        described.put("partitions", TopicViews.toJson(topic));
        return reply(request, described.toBuffer());
    }

    private Future<ApiReply> partitions(ApiRequest request) {
        return reply(request, TopicViews.toJson(views.topic(request)).toBuffer());
    }

    private Future<ApiReply> partition(ApiRequest request) {
        return reply(request, TopicViews.toJson(views.partition(request)).toBuffer());
    }

    private Future<ApiReply> offsets(ApiRequest request) {
        TopicRegistration topic = views.topic(request);
        PartitionRegistration partition = views.partition(request);
        PartitionRef place = new PartitionRef(topic.id(), topic.name(), partition.partition(), -1);
        return offsets.find(place, new OffsetQuery.Earliest())
                .compose(first -> offsets.find(place, new OffsetQuery.Latest(FetchIsolation.HIGH_WATERMARK))
                        .map(end -> new JsonObject()
                                .put("beginning_offset", Problems.valueOf(first))
                                .put("end_offset", Problems.valueOf(end))))
                .compose(found -> reply(request, found.toBuffer()));
    }

    private Future<ApiReply> create(ApiRequest request) {
        JsonFields body = request.json();
        String name = body.requiredText("topic_name");
        request.permissions().requireCreation(name);
        long partitions = body.number("partitions_count", 1, 10_000).orElse((long) CreateTopic.DEFAULT);
        long replicas = body.number("replication_factor", 1, Short.MAX_VALUE).orElse((long) CreateTopic.DEFAULT);
        var settings = ConfigChanges.of(body.stringMap("configs"));
        body.rejectUnknownFields();
        boolean dryRun = request.queryFlag("dry_run");
        CreateTopic command = new CreateTopic(name, (int) partitions, (int) replicas, Map.of(), settings)
                .byReaderOf(request.permissions()::mayRead)
                .byWriterOf(request.permissions()::mayWrite);
        return topics.create(List.of(command), dryRun).map(outcomes -> {
            TopicRegistration created = Problems.valueOf(outcomes.get(0));
            JsonObject plan = new JsonObject()
                    .put("topic_name", created.name())
                    .put("partitions_count", created.partitions().size())
                    .put("dry_run", dryRun)
                    .put("partitions", TopicViews.toJson(created));
            return ApiReply.of(dryRun ? 200 : CREATED, ApiReply.JSON, plan.toBuffer());
        });
    }

    /** Uses the media type of both REST proxies unless the client requests plain JSON. */
    private static Future<ApiReply> reply(ApiRequest request, Buffer json) {
        boolean plain = MediaTypes.isListed(request.header("accept"), ApiReply.JSON);
        return Future.succeededFuture(ApiReply.of(200, plain ? ApiReply.JSON : MediaTypes.KAFKA_V2, json));
    }
}
