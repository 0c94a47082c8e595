package io.millrace.feature.resources.plan;

import io.millrace.common.config.BrokerConfig;
import io.millrace.common.text.Amounts;
import io.millrace.feature.resources.file.ConfigScope;
import io.millrace.feature.resources.file.Declaration.Topic;
import io.millrace.feature.resources.plan.Change.Verb;
import io.millrace.http.RoutePermission;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.config.EffectiveConfigs;
import io.millrace.metadata.controller.AddPartitions;
import io.millrace.metadata.controller.ConfigOperation;
import io.millrace.metadata.controller.CreateTopic;
import io.millrace.metadata.topic.TopicChangeWarnings;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Plans the creation and growth of topics. Confined to the planner. */
final class TopicPlanner {
    /** The configs whose value is the name of another topic. */
    private static final List<String> TOPIC_REFERENCES = List.of("view.of", "schedule.target");

    private final Draft draft;
    private final BrokerConfig broker;
    private final Map<String, Topic> declared;

    TopicPlanner(Draft draft, BrokerConfig startup) {
        this.broker = EffectiveConfigs.ofBroker(startup, draft.image());
        this.draft = draft;
        this.declared = draft.topics();
    }

    static Target target(String topic) {
        return new Target(Target.TOPIC, topic);
    }

    void createAndGrow() {
        List<Topic> existing = new ArrayList<>();
        for (Topic topic : DependencyOrder.of(declared.values(), each -> referenced(each.configs(), declared))) {
            RoutePermission describe = RoutePermission.onTopic(Operation.DESCRIBE, topic.name());
            if (draft.canSeeTopic(topic.name())
                    && draft.image().topic(topic.name()).isPresent()) {
                existing.add(topic);
            } else if (draft.admits(target(topic.name()), topic.line(), describe)) {
                create(topic);
            }
        }
        existing.forEach(
                topic -> compareCounts(topic, draft.image().topic(topic.name()).orElseThrow()));
    }

    /** Returns those of the topics that the configs name. */
    static <T> List<T> referenced(Map<String, String> configs, Map<String, T> topics) {
        return TOPIC_REFERENCES.stream()
                .map(key -> topics.get(configs.getOrDefault(key, "").strip()))
                .filter(Objects::nonNull)
                .toList();
    }

    private void create(Topic topic) {
        List<String> details = new ArrayList<>();
        topic.partitions().ifPresent(count -> details.add(Amounts.count(count, "partition")));
        topic.replicationFactor().ifPresent(factor -> details.add("replication factor " + factor));
        List<ConfigOperation> configs = new ArrayList<>();
        topic.configs().forEach((key, value) -> {
            details.add(key + "=" + ConfigDiff.shown(ConfigScope.TOPIC, key, value));
            configs.add(ConfigOperation.set(key, value));
        });
        CreateTopic command = new CreateTopic(
                topic.name(),
                topic.partitions().orElse(CreateTopic.DEFAULT),
                topic.replicationFactor().orElse(CreateTopic.DEFAULT),
                Map.of(),
                configs,
                draft.readableTopics(),
                name -> draft.request().access().allows(Operation.WRITE, ResourceKind.TOPIC, name));
        draft.add(new Change(
                target(topic.name()),
                topic.line(),
                Verb.CREATE,
                String.join(", ", details),
                draft.request().access().allowsOnCluster(Operation.CREATE)
                        ? RoutePermission.onCluster(Operation.CREATE)
                        : RoutePermission.onTopic(Operation.CREATE, topic.name()),
                new Action.Metadata<>(Deciders.CREATE_TOPICS, command)));
    }

    private void compareCounts(Topic topic, TopicRegistration current) {
        Target target = new Target(Target.TOPIC, topic.name(), "partitions");
        int present = current.partitions().size();
        int wanted = topic.partitions().orElse(present);
        if (wanted < present) {
            draft.error(new PlanError(
                    target,
                    topic.line(),
                    "The topic has %s partitions, and the count cannot be reduced to %s. Set partitions to %s."
                            .formatted(present, wanted, present)));
        } else if (wanted > present) {
            draft.add(new Change(
                    target,
                    topic.line(),
                    Verb.UPDATE,
                    "partitions " + present + " -> " + wanted,
                    EffectiveConfigs.ofTopic(broker, current).cleanupCompact()
                            ? List.of(TopicChangeWarnings.ofCompactedPartitions(topic.name()))
                            : List.of(),
                    RoutePermission.onTopic(Operation.ALTER, topic.name()),
                    new Action.Metadata<>(
                            Deciders.ADD_PARTITIONS, new AddPartitions(topic.name(), wanted, Optional.empty()))));
        }
        int factor = current.partitions().get(0).targetReplicas().size();
        topic.replicationFactor()
                .filter(other -> other != factor)
                .ifPresent(other -> draft.error(new PlanError(
                        new Target(Target.TOPIC, topic.name(), "replicas"),
                        topic.line(),
                        ("The topic has replication factor %s, not %s. Change it with 'millrace topic replicate',"
                                        + " or set replicationFactor to %s.")
                                .formatted(factor, other, factor))));
    }
}
