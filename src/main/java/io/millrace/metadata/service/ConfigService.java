package io.millrace.metadata.service;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.ConfigDescriptions;
import io.millrace.common.config.ConfigSource;
import io.millrace.common.config.ConfigValue;
import io.millrace.common.config.GroupOverrides;
import io.millrace.common.config.TopicConfig;
import io.millrace.common.config.key.ConfigKey;
import io.millrace.common.config.key.ConfigTable;
import io.millrace.common.config.key.ConfigType;
import io.millrace.common.config.key.ValueRule;
import io.millrace.common.config.topic.ScheduleSettings;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.Demotion;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.broker.BrokenLink;
import io.millrace.metadata.config.EffectiveConfigs;
import io.millrace.metadata.config.MinInsyncReplicas;
import io.millrace.metadata.controller.AlterConfig;
import io.millrace.metadata.controller.Controller;
import io.millrace.metadata.imported.ImportedKafkaMetadata;
import io.millrace.metadata.mirror.MirrorLink;
import io.millrace.metadata.runtime.MetadataCommands;
import io.millrace.metadata.topic.ScheduleTopics;
import io.millrace.metadata.topic.TopicChangeWarnings;
import io.millrace.metadata.topic.TopicNames;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Describes and alters topic, group, per-broker and cluster-wide configs. Thread-safe because it has no mutable state.
 */
public final class ConfigService {
    private static final ConfigKey MIRROR_LINK = ConfigKey.broker(
                    MirrorLink.TOPIC_CONFIG_KEY,
                    ConfigType.STRING,
                    "",
                    ValueRule.any(),
                    "The mirror link that replicates this topic from another cluster. Set only while the topic is"
                            + " being mirrored.")
            .withoutDefault();

    private static final ConfigKey DEMOTION = ConfigKey.broker(
                    Demotion.CONFIG_KEY,
                    ConfigType.STRING,
                    "",
                    ValueRule.any(),
                    "Which broker is demoted, and why. Set only while one is.")
            .withoutDefault();

    private static final ConfigKey BROKEN_LINKS = ConfigKey.broker(
                    BrokenLink.CONFIG_KEY,
                    ConfigType.STRING,
                    "",
                    ValueRule.any(),
                    "The brokers and ports from which this broker gets no response. Set only while there are any.")
            .withoutDefault();

    private final MetadataCommands metadata;
    private final Controller controller;
    private final ClusterView cluster;
    private final BrokerConfig startup;
    private final ViewValidator views;
    private final SpaceCheck space;
    private final Supplier<List<BrokenLink>> brokenLinks;

    /** Finds the size limit that a disk cannot honor, among the configs that a topic gets. */
    public interface SpaceCheck {
        Future<Optional<String>> warning(Map<String, String> overridesBefore, TopicRegistration after);
    }

    /**
     * Creates the service.
     *
     * @param startup this broker's static config
     */
    public ConfigService(MetadataCommands metadata, Controller controller, ClusterView cluster, BrokerConfig startup) {
        this(
                metadata,
                controller,
                cluster,
                startup,
                ViewValidator.UNAVAILABLE,
                (before, after) -> Future.succeededFuture(Optional.empty()),
                List::of);
    }

    /** Creates a service that can also alter views. */
    public ConfigService(
            MetadataCommands metadata,
            Controller controller,
            ClusterView cluster,
            BrokerConfig startup,
            ViewValidator views,
            SpaceCheck space,
            Supplier<List<BrokenLink>> brokenLinks) {
        this.brokenLinks = brokenLinks;
        this.space = space;
        this.views = views;
        this.metadata = metadata;
        this.controller = controller;
        this.cluster = cluster;
        this.startup = startup;
    }

    /** Returns this service with another destination for its commands. */
    public ConfigService with(MetadataCommands other) {
        return new ConfigService(other, controller, cluster, startup, views, space, brokenLinks);
    }

    /** Effective config of a topic in the current image. */
    public TopicConfig effective(TopicRegistration topic) {
        return EffectiveConfigs.ofTopic(EffectiveConfigs.ofBroker(startup, cluster.image()), topic);
    }

    /** Returns the configs of a topic or view as clients see them. */
    public List<ConfigValue> describe(TopicRegistration topic) {
        ClusterImage image = cluster.image();
        return EffectiveConfigs.describe(EffectiveConfigs.ofBroker(startup, image), image, topic.overrides());
    }

    /** Returns the effective topic configs that an uncommitted change would result in. */
    public Function<TopicRegistration, TopicConfig> effectiveAfter(MetadataChange change) {
        ClusterImage then = imageAfter(change);
        BrokerConfig broker = EffectiveConfigs.ofBroker(startup, then);
        return topic -> EffectiveConfigs.ofTopic(broker, then.topic(topic.id()).orElse(topic));
    }

    /** Returns the configs that a change gives its topic, view or group, or else this broker. */
    public List<ConfigValue> describeAfter(MetadataChange change, Predicate<String> mayRead) {
        ClusterImage then = imageAfter(change);
        BrokerConfig broker = EffectiveConfigs.ofBroker(startup, then);
        if (change instanceof MetadataChange.GroupConfigChanged group) {
            return GroupOverrides.of(broker, group.overrides()).describe();
        }
        return definitionAfter(change)
                .map(topic -> then.views().shownTo(topic, mayRead))
                .map(topic -> EffectiveConfigs.describe(broker, then, topic.overrides()))
                .orElseGet(() -> ConfigDescriptions.ofBroker(broker));
    }

    private ClusterImage imageAfter(MetadataChange change) {
        return new ClusterState(cluster.image(), 0, 0, ImportedKafkaMetadata.NONE, 0)
                .apply(List.of(change))
                .image();
    }

    /**
     * Returns a fast lookup of the {@code min.insync.replicas} in {@link #effective(TopicRegistration)}. Frequent
     * callers should keep it.
     */
    public MinInsyncReplicas minInsyncReplicas() {
        return new MinInsyncReplicas(startup, cluster);
    }

    /** Effective config of this broker in the current image. */
    public BrokerConfig effective() {
        return EffectiveConfigs.ofBroker(startup, cluster.image());
    }

    public Outcome<List<ConfigValue>> describeTopic(String name, Predicate<String> mayRead) {
        Optional<String> badName = TopicNames.validationError(name);
        if (badName.isPresent()) {
            return Outcome.refused(Reason.INVALID_TOPIC, badName.get());
        }
        return cluster.image()
                .topic(name)
                .map(topic -> cluster.image().views().shownTo(topic, mayRead))
                .<Outcome<List<ConfigValue>>>map(
                        topic -> Outcome.done(Stream.concat(describe(topic).stream(), mirrorLink(topic))
                                .toList()))
                .orElseGet(() ->
                        Outcome.refused(Reason.UNKNOWN_TOPIC_OR_PARTITION, "Topic '" + name + "' does not exist."));
    }

    /** Marks a mirror topic as such. Reported as a default, so that tools that copy configs skip it. */
    private Stream<ConfigValue> mirrorLink(TopicRegistration topic) {
        return cluster.image().mirrors().sourceOf(topic.id()).stream()
                .map(link -> new ConfigValue(MIRROR_LINK, Optional.of(link.name()), ConfigSource.DEFAULT, List.of()));
    }

    /** Returns the configs of a group, whether or not the group exists. */
    public Outcome<List<ConfigValue>> describeGroup(String groupId) {
        if (groupId.isEmpty()) {
            return Outcome.refused(Reason.INVALID_REQUEST, "Default group configs are not supported. Specify a group.");
        }
        Map<String, String> overrides =
                cluster.image().dynamicConfigs().groups().getOrDefault(groupId, Map.of());
        return Outcome.done(GroupOverrides.of(effective(), overrides).describe());
    }

    /** Returns the configs of a client metrics subscription, whether or not it exists. */
    public List<ConfigValue> describeClientMetrics(String subscription) {
        Map<String, String> overrides =
                cluster.image().dynamicConfigs().clientMetrics().getOrDefault(subscription, Map.of());
        return ConfigDescriptions.ofClientMetrics(effective(), overrides);
    }

    /**
     * Returns all configs of this broker, plus those that clients expect of a Kafka broker. Other brokers must be
     * queried directly.
     */
    public Outcome<List<ConfigValue>> describeBroker(int nodeId) {
        if (nodeId != startup.nodeId()) {
            return Outcome.refused(
                    Reason.INVALID_REQUEST,
                    "This is broker " + startup.nodeId() + ". Send the request for the configs of broker " + nodeId
                            + " to that broker.");
        }
        BrokerConfig config = effective();
        return Outcome.done(Stream.of(ConfigDescriptions.ofBroker(config), ConfigDescriptions.ofKafka(config), health())
                .flatMap(List::stream)
                .toList());
    }

    private List<ConfigValue> health() {
        Optional<String> demotion = cluster.newestImage().demotedBroker().flatMap(BrokerRegistration::demotionMessage);
        Optional<String> links =
                Optional.of(BrokenLink.format(brokenLinks.get())).filter(value -> !value.isEmpty());
        return Stream.of(
                        new ConfigValue(DEMOTION, demotion, ConfigSource.DEFAULT, List.of()),
                        new ConfigValue(BROKEN_LINKS, links, ConfigSource.DEFAULT, List.of()))
                .filter(config -> config.value().isPresent())
                .toList();
    }

    /** Returns only the dynamic cluster-wide defaults. */
    public List<ConfigValue> describeClusterDefaults() {
        Map<String, String> defaults =
                cluster.image().dynamicConfigs().brokers().getOrDefault(ClusterImage.CLUSTER_DEFAULT, Map.of());
        return ConfigTable.BROKER.keys().stream()
                .filter(key -> defaults.containsKey(key.name()))
                .map(key -> {
                    String value = defaults.getOrDefault(key.name(), "");
                    ConfigSource source = ConfigSource.DYNAMIC_DEFAULT_BROKER;
                    return new ConfigValue(
                            key, Optional.of(value), source, List.of(new ConfigValue.Layer(key.name(), value, source)));
                })
                .toList();
    }

    /** Alters configs; one outcome for each command, in the same order. */
    public Future<List<Outcome<MetadataChange>>> alter(List<AlterConfig> commands, boolean validateOnly) {
        return commands.stream().anyMatch(ConfigService::setsFilterOrMask)
                ? ViewCommands.run(commands, validateOnly, this::submit, this::definitionAfter, views)
                : submit(commands, validateOnly);
    }

    /** Returns what the caller should know about a new topic or view. */
    public Future<List<String>> warnings(TopicRegistration created) {
        ClusterImage image = cluster.image();
        List<String> warnings =
                new ArrayList<>(ViewWarnings.ofView(startup, image, created.name(), created.overrides()));
        image.topic(ScheduleSettings.targetOf(created.overrides()))
                .flatMap(target -> ScheduleTopics.partitioningWarning(
                        created.name(),
                        created.overrides(),
                        created.partitions().size(),
                        target.partitions().size()))
                .ifPresent(warnings::add);
        return withCheckedWarnings(warnings, Map.of(), created);
    }

    /** Returns what the caller should know about a change to a topic or view. */
    public Future<List<String>> warnings(TopicRegistration before, MetadataChange change) {
        return definitionAfter(change)
                .map(after -> withCheckedWarnings(
                        Stream.concat(
                                        ViewWarnings.ofChange(startup, cluster.image(), before, after.overrides())
                                                .stream(),
                                        minIsrWarning(before, after).stream())
                                .toList(),
                        before.overrides(),
                        after))
                .orElse(Future.succeededFuture(List.of()));
    }

    private Optional<String> minIsrWarning(TopicRegistration before, TopicRegistration after) {
        if (before.isView()
                || effective(after).minInsyncReplicas() <= effective(before).minInsyncReplicas()) {
            return Optional.empty();
        }
        int replicas = before.partitions().stream()
                .mapToInt(partition -> partition.targetReplicas().size())
                .min()
                .orElseThrow();
        return TopicChangeWarnings.ofReplicas(replicas, effective(after).minInsyncReplicas());
    }

    private Future<List<String>> withCheckedWarnings(
            List<String> others, Map<String, String> before, TopicRegistration after) {
        Future<Optional<String>> size = space.warning(before, after);
        return views.maskWarning(before, after)
                .compose(mask -> size.map(limit -> Stream.of(others.stream(), mask.stream(), limit.stream())
                        .flatMap(each -> each)
                        .toList()));
    }

    private static boolean setsFilterOrMask(AlterConfig command) {
        return command.operations().stream().anyMatch(operation -> ViewValidator.covers(operation.key()));
    }

    private Optional<TopicRegistration> definitionAfter(MetadataChange change) {
        return switch (change) {
            case MetadataChange.TopicConfigChanged changed ->
                cluster.image()
                        .topic(changed.topicId())
                        .map(topic -> new TopicRegistration(
                                topic.id(), topic.name(), changed.overrides(), topic.partitions()));
            case MetadataChange.ViewChanged changed ->
                changed.view().map(view -> new TopicRegistration(view.id(), view.name(), view.overrides(), List.of()));
            default -> Optional.empty();
        };
    }

    private Future<List<Outcome<MetadataChange>>> submit(List<AlterConfig> commands, boolean validateOnly) {
        return metadata.submit(state -> controller.alterConfigs(state, commands, validateOnly))
                .map(outcome -> TopicService.perItemOutcomes(outcome, commands.size()));
    }
}
