package io.millrace.metadata.controller;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.common.config.topic.ScheduleSettings;
import io.millrace.common.text.Amounts;
import io.millrace.common.text.WireStrings;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.PartitionsAdded;
import io.millrace.metadata.MetadataChange.TopicCreated;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.config.EffectiveConfigs;
import io.millrace.metadata.controller.placement.ReplicaPlacement;
import io.millrace.metadata.controller.rollback.RollbackGaps;
import io.millrace.metadata.internaltopic.InternalTopicDefinition;
import io.millrace.metadata.mirror.MirrorLink;
import io.millrace.metadata.topic.ScheduleTopics;
import io.millrace.metadata.topic.TopicNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Evaluates the creation of one topic, or the addition of partitions to it. Owned by the controller's worker. */
final class TopicDecisions {
    /** A log directory with this name is taken for Kafka's metadata log at startup. */
    private static final String KAFKA_METADATA_TOPIC = "__cluster_metadata";

    private final BrokerConfig startup;
    private final RandomGenerator random;
    private final TopicNameIndex names;

    TopicDecisions(BrokerConfig startup, RandomGenerator random, TopicNameIndex names) {
        this.startup = startup;
        this.random = random;
        this.names = names;
    }

    Outcome<MetadataChange> create(ClusterImage image, CreateTopic command) {
        Optional<OperationError> unusable = validateName(image, names, command.name());
        if (unusable.isPresent()) {
            return new Outcome.Refused<>(unusable.get());
        }
        return InternalTopicDecisions.complete(startup, image, command)
                .flatMap(completed -> createWithValidName(image, completed));
    }

    private Outcome<MetadataChange> createWithValidName(ClusterImage image, CreateTopic command) {
        Outcome<Map<String, String>> configs = configs(image, command);
        if (configs instanceof Outcome.Refused<Map<String, String>> refused) {
            return new Outcome.Refused<>(refused.error());
        }
        Map<String, String> overrides = configs.orElseThrow();
        if (command.isView()) {
            return ViewDecisions.create(image, command, overrides, TopicId.random(random))
                    .flatMap(change -> ViewDecisions.requireTombstoneChoice(
                            EffectiveConfigs.ofBroker(startup, image), image, change));
        }
        String target = ScheduleSettings.targetOf(overrides);
        // HTTP routes other clients' records for the target to its schedule topic, where the creator could read them.
        if (!target.isEmpty()
                && !(command.mayWrite().test(target) && command.mayRead().test(target))) {
            return Outcome.refused(
                    Reason.TOPIC_NOT_ALLOWED,
                    "Not authorized to create schedule topic %s: this requires the READ and WRITE permissions on topic '%s'."
                            .formatted(command.name(), target));
        }
        Optional<String> misplaced = ViewDecisions.viewConfigError(command.name(), overrides)
                .or(() -> InternalTopicDefinition.tableError(command.name(), Map.of(), overrides))
                .or(() -> ScheduleTopics.creationError(image, command.name(), overrides));
        if (misplaced.isPresent()) {
            return Outcome.refused(Reason.INVALID_CONFIG, misplaced.get());
        }
        return partitions(image, command, defaultPartitions(image, target))
                .map(partitions -> new TopicCreated(
                        new TopicRegistration(TopicId.random(random), command.name(), overrides, partitions)));
    }

    /** Returns why the name cannot be used for a new topic; empty if it can. */
    static Optional<OperationError> validateName(ClusterImage image, TopicNameIndex names, String name) {
        Optional<String> badName = TopicNames.validationError(name);
        if (badName.isPresent()) {
            return Optional.of(new OperationError(Reason.INVALID_TOPIC, badName.get()));
        }
        if (name.equals(KAFKA_METADATA_TOPIC)) {
            return Optional.of(new OperationError(
                    Reason.INVALID_REQUEST,
                    "Topic '" + name + "' is reserved for internal use by Kafka and cannot be created."));
        }
        if (image.topic(name).isPresent()) {
            // Kafka's exact wording, because scripts match on it.
            return Optional.of(new OperationError(Reason.TOPIC_ALREADY_EXISTS, "Topic '" + name + "' already exists."));
        }
        // A topic such as __consumer.offsets must not keep a coordinator from creating its own.
        return names.collidingWith(image, name)
                .filter(other -> InternalTopicDefinition.of(name).isEmpty())
                .map(other -> new OperationError(
                        Reason.INVALID_TOPIC,
                        ("Topic '%s' collides with existing topic '%s', because metric names do not distinguish '.'"
                                        + " from '_'.")
                                .formatted(name, other)));
    }

    Outcome<PartitionsAdded> addPartitions(ClusterImage image, AddPartitions command) {
        Optional<TopicRegistration> found = image.topic(command.topic());
        if (found.isEmpty()) {
            return Outcome.refused(
                    Reason.UNKNOWN_TOPIC_OR_PARTITION, "Topic '" + command.topic() + "' does not exist.");
        }
        TopicRegistration topic = found.get();
        if (topic.isView()) {
            return Outcome.refused(Reason.INVALID_TOPIC, topic.viewMessage("add partitions to"));
        }
        Optional<MirrorLink> source = image.mirrors().sourceOf(topic.id());
        if (source.isPresent()) {
            return Outcome.refused(
                    Reason.POLICY_VIOLATION,
                    ("%s is a mirror topic, and its partition count follows the source topic at %s. Add the"
                                    + " partitions in the source cluster.")
                            .formatted(topic.name(), source.get().address()));
        }
        if (ScheduleSettings.isEnabled(topic.overrides())) {
            return Outcome.refused(
                    Reason.POLICY_VIOLATION,
                    topic.name() + " is a schedule topic. With more partitions, keys would map to other partitions, and"
                            + " pending records could no longer be canceled or replaced. Create another schedule topic with the same target.");
        }
        int present = topic.partitions().size();
        if (command.count() <= present) {
            return Outcome.refused(
                    Reason.INVALID_PARTITIONS,
                    "Topic '%s' currently has %s partitions; %s would not be an increase."
                            .formatted(topic.name(), present, command.count()));
        }
        Optional<OperationError> stateLoss = InternalTopicDecisions.expansionError(topic);
        if (stateLoss.isPresent()) {
            return new Outcome.Refused<>(stateLoss.get());
        }
        int added = command.count() - present;
        Optional<List<List<Integer>>> chosen = command.assignments();
        if (chosen.isPresent() && chosen.get().size() != added) {
            return Outcome.refused(
                    Reason.INVALID_REPLICA_ASSIGNMENT,
                    "The request has replica assignments for %s, but adds %s."
                            .formatted(
                                    Amounts.count(chosen.get().size(), "partition"),
                                    Amounts.count(added, "partition")));
        }
        int replicationFactor = topic.partitions().get(0).targetReplicas().size();
        ReplicaPlacement placement = new ReplicaPlacement(image);
        return chosen.map(replicas -> placement.manual(present, replicas, replicationFactor))
                .orElseGet(() -> placement.place(topic.name(), present, added, replicationFactor))
                .map(partitions -> new PartitionsAdded(topic.id(), atFirstEpoch(topic, partitions)));
    }

    private static List<PartitionRegistration> atFirstEpoch(
            TopicRegistration topic, List<PartitionRegistration> added) {
        int epoch = RollbackGaps.leaderEpochFloor(topic);
        return epoch == 0
                ? added
                : added.stream()
                        .map(partition -> partition.withEpochAfter(epoch - 1))
                        .toList();
    }

    private Outcome<Map<String, String>> configs(ClusterImage image, CreateTopic command) {
        Map<String, String> overrides = new HashMap<>();
        for (ConfigOperation operation : command.configs()) {
            if (operation.value().isEmpty()) {
                return Outcome.refused(Reason.INVALID_CONFIG, "Config " + operation.key() + " requires a value.");
            }
            Optional<String> tooLong = WireStrings.lengthError(
                    "The value of " + operation.key(), operation.value().get());
            if (tooLong.isPresent()) {
                return Outcome.refused(Reason.INVALID_CONFIG, tooLong.get());
            }
            overrides.put(operation.key(), operation.value().get());
        }
        Optional<String> complaint = command.isView()
                ? ViewDecisions.valueError(overrides)
                : InternalTopicDefinition.configError(command.name(), overrides)
                        .or(() -> TopicConfig.validationError(EffectiveConfigs.ofBroker(startup, image), overrides));
        return complaint
                .<Outcome<Map<String, String>>>map(text -> Outcome.refused(Reason.INVALID_CONFIG, text))
                .orElseGet(() -> Outcome.done(overrides));
    }

    /** A compacted target depends on the partition of each key, which is preserved if the partition counts are equal. */
    private int defaultPartitions(ClusterImage image, String scheduleTarget) {
        return image.topic(scheduleTarget)
                .filter(target -> EffectiveConfigs.ofTopic(EffectiveConfigs.ofBroker(startup, image), target)
                        .cleanupCompact())
                .map(target -> target.partitions().size())
                .orElseGet(startup::numPartitions);
    }

    private Outcome<List<PartitionRegistration>> partitions(ClusterImage image, CreateTopic command, int defaultCount) {
        ReplicaPlacement placement = new ReplicaPlacement(image);
        if (!command.assignments().isEmpty()) {
            return manual(placement, command);
        }
        int replicationFactor = command.replicationFactor() == CreateTopic.DEFAULT
                ? DefaultReplication.of(startup, image)
                : command.replicationFactor();
        if (replicationFactor < 1) {
            return Outcome.refused(
                    Reason.INVALID_REPLICATION_FACTOR,
                    "Replication factor " + replicationFactor
                            + " is invalid: it must be at least 1, or -1 to use the default.");
        }
        int count = command.partitions() == CreateTopic.DEFAULT ? defaultCount : command.partitions();
        if (count < 1) {
            return Outcome.refused(
                    Reason.INVALID_PARTITIONS,
                    "Partition count " + count + " is invalid: it must be at least 1, or -1 to use the default.");
        }
        return placement.place(command.name(), 0, count, replicationFactor);
    }

    private static Outcome<List<PartitionRegistration>> manual(ReplicaPlacement placement, CreateTopic command) {
        if (command.replicationFactor() != CreateTopic.DEFAULT || command.partitions() != CreateTopic.DEFAULT) {
            return Outcome.refused(
                    Reason.INVALID_REQUEST,
                    "The partition count and the replication factor must be -1 when a manual replica assignment"
                            + " is specified.");
        }
        Map<Integer, List<Integer>> assignments = command.assignments();
        List<List<Integer>> inOrder = IntStream.range(0, assignments.size())
                .mapToObj(assignments::get)
                .takeWhile(replicas -> replicas != null)
                .toList();
        if (inOrder.size() != assignments.size()) {
            return Outcome.refused(
                    Reason.INVALID_REPLICA_ASSIGNMENT, "Partitions must be numbered consecutively, starting at 0.");
        }
        return placement.manual(0, inOrder, inOrder.get(0).size());
    }
}
