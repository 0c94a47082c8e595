package io.millrace.http.admin;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;
import static io.millrace.http.RequiredPermissions.CHECKED_BY_RESOURCE;
import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.http.RequiredPermissions.onTopic;
import static io.millrace.security.access.Operation.ALTER;
import static io.millrace.security.access.Operation.ALTER_CONFIGS;
import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.Operation.DESCRIBE_CONFIGS;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.common.config.ConfigValue;
import io.millrace.common.config.TopicConfig;
import io.millrace.http.ApiRequest;
import io.millrace.http.Page;
import io.millrace.http.PlanId;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.admin.TopicStats.TopicMetrics;
import io.millrace.http.admin.TopicUsage.TopicUse;
import io.millrace.http.cluster.ReportedState;
import io.millrace.http.json.Doc;
import io.millrace.http.json.Range;
import io.millrace.http.proxy.ConfigChanges;
import io.millrace.http.proxy.TopicViews;
import io.millrace.http.spec.Param;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.ViewRegistration;
import io.millrace.metadata.config.MinInsyncReplicas;
import io.millrace.metadata.controller.AddPartitions;
import io.millrace.metadata.controller.AlterConfig;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.metadata.service.ConfigService;
import io.millrace.metadata.service.TopicService;
import io.millrace.metadata.topic.TopicChangeWarnings;
import io.millrace.monitoring.QuorumStatus;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves topic administration: listing, configs and adding partitions. Thread-safe because it has no mutable
 * state.
 */
public final class AdminTopicResource {
    private static final long ANY_BROKER = -1;

    /** Sorts internal topics last, because their hundred or so partitions are rarely of interest. */
    private static final Comparator<TopicRegistration> ORDINARY_FIRST = Comparator.comparing(
                    (TopicRegistration topic) -> InternalTopics.contains(topic.name()))
            .thenComparing(TopicRegistration::name);

    record TopicSummary(
            String name,
            String id,
            boolean internal,
            int replicationFactor,
            @Nullable Long underReplicated,
            @Nullable Long leaderless,
            String description,
            String owner,
            List<Integer> nodes,
            @Nullable String viewOf) {}

    record TopicRow(
            @JsonUnwrapped TopicSummary summary,
            int partitions,
            int overrides,
            @JsonUnwrapped @Nullable TopicMetrics metrics) {}

    record TopicList(@JsonUnwrapped Page.Position position, List<TopicRow> topics) {}

    record TopicDetails(
            @JsonUnwrapped TopicSummary summary, List<PartitionState> partitions, Map<String, String> overrides) {}

    record PartitionList(@JsonUnwrapped Page.Position position, List<PartitionState> partitions) {}

    record TopicConfigPlan(
            String topic,
            @JsonUnwrapped ConfigPlan plan,
            @JsonInclude(NON_NULL) @Nullable TopicUse use,
            @Doc(PlanId.FIELD) String planId) {}

    record PartitionCount(@Range(min = 1, max = 100_000) int count) {}

    record AddedPartitions(
            boolean dryRun,
            String topic,
            int count,
            List<PartitionState> added,
            @JsonInclude(NON_EMPTY) List<String> warnings,
            @Doc(PlanId.FIELD) String planId) {}

    private final ClusterView cluster;
    private final Supplier<QuorumStatus> quorum;
    private final TopicViews views;
    private final TopicService topics;
    private final ConfigService configs;
    private final TopicStats topicStats;
    private final TopicUsage topicUsage;
    private final RetentionEffects effects;

    public AdminTopicResource(
            ClusterView cluster,
            Supplier<QuorumStatus> quorum,
            TopicService topics,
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
        this.configs = configs;
    }

    public void addTo(RouteTable.Builder routes) {
        routes.get("/admin/topics", CHECKED_BY_RESOURCE, "Lists topics with their size and throughput")
                .query(Page.QUERY)
                .query(TopicOrder.QUERY)
                .query(
                        Param.flag("internal", "Whether to include internal topics"),
                        ReportedState.MAX_AGE,
                        TopicStats.COUNT)
                .handle(TopicList.class, this::list);
        routes.get("/admin/topic-defaults", onCluster(DESCRIBE_CONFIGS), "Lists the default configs for new topics")
                .handleSync(ConfigList.class, this::defaults);
        routes.get("/admin/topics/{topic}", onTopic(DESCRIBE), "Describes a topic and the state of its partitions")
                .handleSync(TopicDetails.class, this::describe);
        routes.get(
                        "/admin/topics/{topic}/configs",
                        onTopic(DESCRIBE_CONFIGS),
                        "Lists topic configs with their value, default, source and documentation")
                .handleSync(ConfigList.class, request -> ConfigList.of(configs.describe(views.topic(request))));
        routes.patch(
                        "/admin/topics/{topic}/configs",
                        onTopic(ALTER_CONFIGS),
                        "Alters topic configs. A null value resets a config to its default")
                .query(PlanId.PARAMETER)
                .destructive()
                .handle(ConfigPlan.Request.class, TopicConfigPlan.class, this::alter);
        routes.post("/admin/topics/{topic}/partitions", onTopic(ALTER), "Increases the partition count of a topic")
                .query(PlanId.PARAMETER)
                .dryRun()
                .handle(PartitionCount.class, AddedPartitions.class, this::addPartitions);
        routes.get("/admin/partitions", CHECKED_BY_RESOURCE, "Lists partitions, optionally filtered by state")
                .query(Page.QUERY)
                .query(
                        Param.text("state", "State to filter by. Defaults to all states"),
                        Param.text("broker", "Lists only the partitions with a replica on this broker"))
                .handleSync(PartitionList.class, this::partitions);
    }

    private Future<TopicList> list(ApiRequest request) {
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
            return topicStats.ofAll(request).map(known -> reply(page, order.sorted(found, known), known));
        }
        List<TopicRegistration> sorted = order.sorted(found, Map.of());
        List<String> shown =
                page.of(sorted).stream().map(TopicRegistration::name).toList();
        return topicStats.of(shown, request).map(known -> reply(page, sorted, known));
    }

    private TopicList reply(Page page, List<TopicRegistration> topics, Map<String, TopicMetrics> known) {
        boolean stale = quorum.get().isLost();
        List<TopicRow> rows = page.of(topics).stream()
                .map(topic -> new TopicRow(
                        summary(topic, stale),
                        topic.partitions().size(),
                        topic.overrides().size(),
                        known.get(topic.name())))
                .toList();
        return new TopicList(page.in(topics), rows);
    }

    /** Without a quorum the metadata is stale, and the health of the partitions is unknown. */
    private TopicSummary summary(TopicRegistration topic, boolean stale) {
        long underReplicated = topic.partitions().stream()
                .filter(PartitionState::isUnderReplicated)
                .count();
        long leaderless = topic.partitions().stream()
                .filter(partition -> !partition.hasLeader())
                .count();
        return new TopicSummary(
                topic.name(),
                cluster.image().publicId(topic.id()).toString(),
                InternalTopics.contains(topic.name()),
                topic.partitions().get(0).targetReplicas().size(),
                stale ? null : underReplicated,
                stale ? null : leaderless,
                annotation(topic, "description"),
                annotation(topic, "owner"),
                topic.replicaBrokers(),
                topic.isView() ? annotation(topic, ViewRegistration.OF) : null);
    }

    /** Returns a user-supplied annotation of a topic, or an empty string if there is none. */
    private static String annotation(TopicRegistration topic, String key) {
        return topic.overrides().getOrDefault(key, "");
    }

    private TopicDetails describe(ApiRequest request) {
        TopicRegistration topic = views.topic(request);
        boolean stale = quorum.get().isLost();
        return new TopicDetails(
                summary(topic, stale), states(topic.name(), topic.partitions(), stale), topic.overrides());
    }

    private List<PartitionState> states(String topic, List<PartitionRegistration> partitions, boolean stale) {
        ClusterImage image = cluster.image();
        return partitions.stream()
                .map(partition -> PartitionState.of(image, topic, partition, stale))
                .toList();
    }

    private ConfigList defaults(ApiRequest request) {
        return ConfigList.of(TopicConfig.of(configs.effective(), Map.of()).describe());
    }

    private Future<TopicConfigPlan> alter(ApiRequest request, ConfigPlan.Request body) {
        TopicRegistration topic = views.topic(request);
        String planId = PlanId.verify(request, "topic " + topic.name(), topic.id());
        boolean dryRun = request.dryRun();
        AlterConfig command =
                body.toCommand(new AlterConfig.TopicTarget(topic.name())).byReaderOf(request.permissions()::mayRead);
        List<ConfigValue> before = configs.describe(topic);
        return configs.alter(List.of(command), dryRun).compose(outcomes -> {
            MetadataChange change = Problems.valueOf(outcomes.get(0));
            return configs.warnings(topic, change)
                    .map(warnings -> ConfigPlan.of(
                            command,
                            before,
                            configs.describeAfter(change, request.permissions()::mayRead),
                            ConfigChanges.warnings(body.configs(), warnings)))
                    .compose(plan -> dryRun
                            ? topicUsage
                                    .of(topic, request.permissions())
                                    .compose(use -> effects.of(change)
                                            .map(losses -> new TopicConfigPlan(
                                                    topic.name(), plan.asDryRun(losses), use, planId)))
                            : Future.succeededFuture(new TopicConfigPlan(topic.name(), plan, null, planId)));
        });
    }

    private Future<AddedPartitions> addPartitions(ApiRequest request, PartitionCount body) {
        TopicRegistration topic = views.topic(request);
        String planId = PlanId.verify(request, "topic " + topic.name(), topic.id());
        String name = topic.name();
        List<String> warnings = configs.effective(topic).cleanupCompact()
                ? List.of(TopicChangeWarnings.ofCompactedPartitions(name))
                : List.of();
        return topics.addPartitions(List.of(new AddPartitions(name, body.count(), Optional.empty())), request.dryRun())
                .map(outcomes -> states(name, Problems.valueOf(outcomes.get(0)).partitions(), false))
                .map(added -> new AddedPartitions(request.dryRun(), name, body.count(), added, warnings, planId));
    }

    private record PartitionEntry(String topic, PartitionRegistration partition) {}

    private PartitionList partitions(ApiRequest request) {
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
        MinInsyncReplicas minIsr = configs.minInsyncReplicas();
        List<PartitionEntry> found = new ArrayList<>();
        image.topicsByName().values().stream()
                .filter(topic -> page.matches(topic.name()))
                .sorted(ORDINARY_FIRST)
                .forEach(topic -> topic.partitions().stream()
                        .filter(partition -> filter.matches(partition, minIsr.applyAsInt(topic)))
                        .filter(partition ->
                                broker == ANY_BROKER || partition.replicas().contains((int) broker))
                        .forEach(partition -> found.add(new PartitionEntry(topic.name(), partition))));
        return new PartitionList(
                page.in(found),
                page.of(found).stream()
                        .map(entry -> PartitionState.of(image, entry.topic(), entry.partition(), status.isLost()))
                        .toList());
    }
}
