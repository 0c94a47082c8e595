package io.millrace.http.admin;

import static io.millrace.http.BodySchema.number;
import static io.millrace.http.BodySchema.object;
import static io.millrace.http.RequiredPermissions.CHECKED_BY_RESOURCE;
import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.http.RequiredPermissions.onTopic;
import static io.millrace.security.access.Operation.ALTER;
import static io.millrace.security.access.Operation.ALTER_CONFIGS;
import static io.millrace.security.access.Operation.DELETE;
import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.Operation.DESCRIBE_CONFIGS;

import io.millrace.common.config.ConfigValue;
import io.millrace.common.config.TopicConfig;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.JsonFields;
import io.millrace.http.Page;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ReportedState;
import io.millrace.http.proxy.TopicViews;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.InternalTopics;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.ScheduleTopics;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.ViewRegistration;
import io.millrace.metadata.controller.AddPartitions;
import io.millrace.metadata.controller.AlterConfig;
import io.millrace.metadata.controller.TopicSelector;
import io.millrace.metadata.service.ConfigService;
import io.millrace.metadata.service.TopicService;
import io.millrace.monitoring.QuorumStatus;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Serves topic administration: listing, configs, adding partitions and deletion. Thread-safe because it has no mutable
 * state.
 */
public final class AdminTopicResource {
    private static final long ANY_BROKER = -1;

    /** Sorts internal topics last, because their hundred or so partitions are rarely of interest. */
    private static final Comparator<TopicRegistration> ORDINARY_FIRST = Comparator.comparing(
                    (TopicRegistration topic) -> InternalTopics.contains(topic.name()))
            .thenComparing(TopicRegistration::name);

    private final ClusterView cluster;
    private final Supplier<QuorumStatus> quorum;
    private final TopicViews views;
    private final TopicService topics;
    private final TopicService dryRunTopics;
    private final ConfigService configs;
    private final TopicStats topicStats;
    private final TopicUsage topicUsage;
    private final RetentionEffects effects;

    /**
     * Creates the resource.
     *
     * @param dryRunTopics the dry-run service, which validates without committing
     */
    public AdminTopicResource(
            ClusterView cluster,
            Supplier<QuorumStatus> quorum,
            TopicService topics,
            TopicService dryRunTopics,
            ConfigService configs,
            TopicStats topicStats,
            TopicUsage topicUsage,
            RetentionEffects effects) {
        this.topicStats = topicStats;
        this.topicUsage = topicUsage;
        this.effects = effects;
        this.cluster = cluster;
        this.quorum = quorum;
        this.views = new TopicViews(cluster);
        this.topics = topics;
        this.dryRunTopics = dryRunTopics;
        this.configs = configs;
    }

    public void addTo(RouteTable.Builder routes) {
        routes.get(
                        "/admin/topics",
                        CHECKED_BY_RESOURCE,
                        this::list,
                        "page",
                        "page_size",
                        "search",
                        "internal",
                        "sort",
                        "order",
                        ReportedState.MAX_AGE)
                .get("/admin/topic-defaults", onCluster(DESCRIBE_CONFIGS), this::defaults)
                .get("/admin/topics/{topic}", onTopic(DESCRIBE), this::describe)
                .delete("/admin/topics/{topic}", onTopic(DELETE), this::delete, "dry_run")
                .get("/admin/topics/{topic}/configs", onTopic(DESCRIBE_CONFIGS), this::configs)
                .patch("/admin/topics/{topic}/configs", onTopic(ALTER_CONFIGS), this::alter, "dry_run")
                .body(ConfigRequests.BODY)
                .post("/admin/topics/{topic}/partitions", onTopic(ALTER), this::addPartitions, "dry_run")
                .body(object().withRequired("count", number()))
                .get(
                        "/admin/partitions",
                        CHECKED_BY_RESOURCE,
                        this::partitions,
                        "page",
                        "page_size",
                        "search",
                        "state",
                        "broker");
    }

    private Future<ApiReply> list(ApiRequest request) {
        Page page = Page.of(request);
        TopicOrder order = TopicOrder.of(request);
        boolean internal = request.queryFlag("internal");
        List<TopicRegistration> found = views.image(request)
                .topicsAndViews()
                .filter(topic -> page.matches(topic.name())
                        || page.matches(annotation(topic, "description"))
                        || page.matches(annotation(topic, "owner")))
                .filter(topic -> internal || !InternalTopics.contains(topic.name()))
                .toList();
        if (order.needsMetrics()) {
            return topicStats
                    .ofAll(ReportedState.maxAgeMs(request))
                    .map(known -> reply(page, order.sorted(found, known), known));
        }
        List<TopicRegistration> sorted = order.sorted(found, Map.of());
        List<String> shown =
                page.of(sorted).stream().map(TopicRegistration::name).toList();
        return topicStats.of(shown, ReportedState.maxAgeMs(request)).map(known -> reply(page, sorted, known));
    }

    private ApiReply reply(Page page, List<TopicRegistration> topics, Map<String, JsonObject> known) {
        boolean stale = quorum.get().isLost();
        return page.reply(
                "topics",
                topics,
                topic -> known.getOrDefault(topic.name(), new JsonObject())
                        .copy()
                        .mergeIn(summary(topic, stale)));
    }

    /** Without a quorum the metadata is stale, and the health of the partitions is unknown. */
    private static JsonObject summary(TopicRegistration topic, boolean stale) {
        long underReplicated = topic.partitions().stream()
                .filter(Partitions::isUnderReplicated)
                .count();
        long leaderless = topic.partitions().stream()
                .filter(partition -> !partition.hasLeader())
                .count();
        return new JsonObject()
                .put("name", topic.name())
                .put("id", topic.id().toString())
                .put("internal", InternalTopics.contains(topic.name()))
                .put("partitions", topic.partitions().size())
                .put(
                        "replication_factor",
                        topic.partitions().get(0).targetReplicas().size())
                .put("under_replicated", stale ? null : underReplicated)
                .put("leaderless", stale ? null : leaderless)
                .put("overrides", topic.overrides().size())
                .put("description", annotation(topic, "description"))
                .put("owner", annotation(topic, "owner"))
                .put("nodes", new JsonArray(topic.replicaBrokers()))
                .put("view_of", topic.isView() ? annotation(topic, ViewRegistration.OF) : null);
    }

    /** Returns a user-supplied annotation of a topic, or an empty string if there is none. */
    private static String annotation(TopicRegistration topic, String key) {
        return topic.overrides().getOrDefault(key, "");
    }

    private Future<ApiReply> describe(ApiRequest request) {
        ClusterImage image = cluster.image();
        TopicRegistration topic = views.topic(request);
        JsonArray partitions = new JsonArray();
        boolean stale = quorum.get().isLost();
        topic.partitions()
                .forEach(partition -> partitions.add(Partitions.toJson(image, topic.name(), partition, stale)));
        JsonObject overrides = new JsonObject();
        topic.overrides().forEach(overrides::put);
        return Future.succeededFuture(
                ApiReply.json(summary(topic, stale).put("overrides", overrides).put("partitions", partitions)));
    }

    private Future<ApiReply> configs(ApiRequest request) {
        return Future.succeededFuture(ApiReply.json(Configs.toJson(configs.describe(views.topic(request)))));
    }

    /** Returns the configs of a topic without overrides. */
    private Future<ApiReply> defaults(ApiRequest request) {
        return Future.succeededFuture(ApiReply.json(
                Configs.toJson(TopicConfig.of(configs.effective(), Map.of()).describe())));
    }

    private Future<ApiReply> alter(ApiRequest request) {
        TopicRegistration topic = views.topic(request);
        boolean dryRun = request.queryFlag("dry_run");
        AlterConfig command = ConfigRequests.read(request, new AlterConfig.TopicTarget(topic.name()))
                .byReaderOf(request.permissions()::mayRead);
        List<ConfigValue> before = configs.effective(topic).describe();
        return configs.alter(List.of(command), dryRun).compose(outcomes -> {
            MetadataChange change = Problems.valueOf(outcomes.get(0));
            JsonObject plan = ConfigRequests.plan(command, dryRun, before).put("topic", topic.name());
            return dryRun
                    ? withUsage(request, topic, plan)
                            .compose(used -> effects.of(change).map(lost -> ApiReply.json(used.mergeIn(lost))))
                    : Future.succeededFuture(ApiReply.json(plan));
        });
    }

    /** Adds the topic's current contents and usage to a plan. */
    private Future<JsonObject> withUsage(ApiRequest request, TopicRegistration topic, JsonObject plan) {
        return topicUsage.of(topic, request.permissions()).map(used -> plan.put("use", used));
    }

    private Future<ApiReply> addPartitions(ApiRequest request) {
        TopicRegistration topic = views.topic(request);
        JsonFields body = request.json();
        int count = (int) body.requiredNumber("count", 1, 100_000);
        body.rejectUnknownFields();
        boolean dryRun = request.queryFlag("dry_run");
        return topics.addPartitions(List.of(new AddPartitions(topic.name(), count, Optional.empty())), dryRun)
                .map(outcomes -> {
                    JsonArray added = new JsonArray();
                    Problems.valueOf(outcomes.get(0))
                            .partitions()
                            .forEach(partition ->
                                    added.add(Partitions.toJson(cluster.image(), topic.name(), partition)));
                    return ApiReply.json(new JsonObject()
                            .put("dry_run", dryRun)
                            .put("topic", topic.name())
                            .put("count", count)
                            .put("added", added));
                });
    }

    private Future<ApiReply> delete(ApiRequest request) {
        TopicRegistration topic = views.topic(request);
        boolean dryRun = request.queryFlag("dry_run");
        List<String> itsViews = cluster.image().views().of(topic.id()).stream()
                .map(ViewRegistration::name)
                .filter(request.permissions()::canSeeTopic)
                .sorted()
                .toList();
        List<String> itsSchedules = ScheduleTopics.withTarget(cluster.image(), topic.name()).stream()
                .filter(request.permissions()::canSeeTopic)
                .toList();
        return (dryRun ? dryRunTopics : topics)
                .delete(List.of(new TopicSelector.ById(topic.id())))
                .compose(outcomes -> {
                    TopicRegistration deleted = Problems.valueOf(outcomes.get(0));
                    JsonObject plan = new JsonObject()
                            .put("dry_run", dryRun)
                            .put("topic", deleted.name())
                            .put("partitions", deleted.partitions().size());
                    if (!itsViews.isEmpty()) {
                        plan.put("views", new JsonArray(itsViews));
                    }
                    if (!itsSchedules.isEmpty()) {
                        plan.put("schedule_topics", new JsonArray(itsSchedules));
                    }
                    return (dryRun ? withUsage(request, topic, plan) : Future.succeededFuture(plan))
                            .map(ApiReply::json);
                });
    }

    private record PartitionEntry(String topic, PartitionRegistration partition) {}

    private Future<ApiReply> partitions(ApiRequest request) {
        ClusterImage image = views.image(request);
        Page page = Page.of(request);
        PartitionFilter filter = PartitionFilter.of(request);
        QuorumStatus status = quorum.get();
        if (status.isLost() && filter.isAboutHealth()) {
            throw new RequestRejectedException(
                    ProblemCode.NOT_READY,
                    "No quorum: writes are rejected, and it is unknown which partitions are offline or"
                            + " under-replicated. Start the brokers that are down, or query another broker.");
        }
        long broker = request.queryNumber("broker", ANY_BROKER, 0, Integer.MAX_VALUE);
        List<PartitionEntry> found = new ArrayList<>();
        image.topicsByName().values().stream()
                .filter(topic -> page.matches(topic.name()))
                .sorted(ORDINARY_FIRST)
                .forEach(topic -> topic.partitions().stream()
                        .filter(partition -> filter.matches(image, partition))
                        .filter(partition ->
                                broker == ANY_BROKER || partition.replicas().contains((int) broker))
                        .forEach(partition -> found.add(new PartitionEntry(topic.name(), partition))));
        return Future.succeededFuture(page.reply(
                "partitions",
                found,
                place -> Partitions.toJson(image, place.topic(), place.partition(), status.isLost())));
    }
}
