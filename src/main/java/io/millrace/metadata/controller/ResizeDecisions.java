package io.millrace.metadata.controller;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerConfigChanged;
import io.millrace.metadata.MetadataChange.PartitionChanged;
import io.millrace.metadata.MetadataChange.TopicConfigChanged;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.config.EffectiveConfigs;
import io.millrace.metadata.controller.placement.Resize;
import io.millrace.metadata.controller.placement.ResizePlan;
import io.millrace.metadata.internaltopic.InternalTopicDefinition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * Takes one step toward the goal of a {@link Resize}. Each step is derived from the metadata alone, so any broker can
 * take the next one. Confined to one decision.
 */
public final class ResizeDecisions {
    private static final int MAX_NAMED_TOPICS = 20;
    private static final String MIN_ISR = DefaultReplication.MIN_ISR_KEY;

    private final Controller controller;
    private final ClusterState state;
    private final ClusterImage image;
    private final BrokerConfig config;
    private final Resize resize;
    private final ResizePlan plan;
    private final List<MetadataChange> changes = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    /**
     * The result of a step. Immutable.
     *
     * @param plan what was left before the step
     * @param started the number of reassignments that the step starts
     * @param notes its other effects, and warnings
     */
    public record Step(ResizePlan plan, int started, List<String> notes) {}

    ResizeDecisions(Controller controller, BrokerConfig startup, ClusterState state, Resize resize) {
        this.controller = controller;
        this.state = state;
        this.image = state.image();
        this.config = EffectiveConfigs.ofBroker(startup, image);
        this.resize = resize;
        this.plan = new ResizePlan(startup, image, resize);
    }

    /** Starts reassignments until {@code maxMoves} are in progress. If one is rejected, none starts. */
    Decision<Outcome<Step>> step(int maxMoves) {
        Optional<OperationError> invalid = validationError();
        if (invalid.isPresent()) {
            return reject(invalid.get());
        }
        List<AlterReassignment> batch = plan.moves().stream()
                .limit(Math.max(0, maxMoves - plan.inProgress()))
                .map(move -> new AlterReassignment(
                        move.partition().topic(), move.partition().partition(), Optional.of(move.to()), true))
                .toList();
        Decision<List<Outcome<PartitionChanged>>> started = controller.reassign(state, batch);
        for (Outcome<PartitionChanged> outcome : started.reply()) {
            if (outcome instanceof Outcome.Refused<PartitionChanged> refused) {
                return reject(refused.error());
            }
        }
        changes.addAll(started.changes());
        resize.leaving().forEach(this::drain);
        adjustDefaults();
        warnAboutMinIsr();
        if (resize instanceof Resize.Grow grow) {
            Stream.of(InternalTopicDefinition.values()).forEach(definition -> raiseMinIsr(definition, grow));
        }
        if (resize instanceof Resize.Grow && plan.remaining() == 0) {
            electPreferredLeaders();
        }
        return new Decision<>(changes, Outcome.done(new Step(plan, batch.size(), List.copyOf(notes))));
    }

    private Optional<OperationError> validationError() {
        return switch (resize) {
            case Resize.Replicate replicate ->
                replicate.topics().stream()
                        .sorted()
                        .flatMap(name -> topicError(name).stream())
                        .findFirst()
                        .or(() -> factorError(replicate.replicationFactor()));
            case Resize.Grow grow -> factorError(grow.replicationFactor());
            case Resize.Shrink shrink -> shrinkError(shrink);
        };
    }

    private Optional<OperationError> topicError(String name) {
        Optional<TopicRegistration> topic = image.topic(name);
        return topic.isEmpty()
                ? error(Reason.UNKNOWN_TOPIC_OR_PARTITION, "Topic '" + name + "' does not exist.")
                : topic.filter(TopicRegistration::isView)
                        .map(view -> new OperationError(
                                Reason.INVALID_TOPIC, view.viewMessage("change the replication factor of")));
    }

    private Optional<OperationError> factorError(int factor) {
        boolean raises = resize instanceof Resize.Grow
                || plan.factorChanges().stream().anyMatch(change -> change.to() > change.from());
        return raises && factor > plan.eligibleBrokers().size()
                ? error(
                        Reason.INVALID_REPLICATION_FACTOR,
                        "Replication factor %s is larger than the number of brokers that are neither draining nor cordoned: %s. Add brokers first."
                                .formatted(factor, plan.eligibleBrokers()))
                : Optional.empty();
    }

    private Optional<OperationError> shrinkError(Resize.Shrink shrink) {
        for (int node : shrink.leaving()) {
            if (!image.brokers().containsKey(node)) {
                return error(Reason.BROKER_ID_NOT_REGISTERED, "Broker " + node + " is not registered in this cluster.");
            }
        }
        if (plan.eligibleBrokers().isEmpty()) {
            return error(
                    Reason.INVALID_REQUEST,
                    "No broker would be left to host the partitions. Keep one that is neither draining nor cordoned.");
        }
        if (image.brokers().size() - shrink.leaving().size() < 2) {
            return error(
                    Reason.INVALID_REQUEST,
                    "At least two brokers must remain: one of two brokers is no majority, so it cannot remove the other.");
        }
        List<String> tooHigh = plan.factorChanges().stream()
                .map(change -> change.topic() + " (" + change.from() + ")")
                .toList();
        return tooHigh.isEmpty() || shrink.reduceReplicas()
                ? Optional.empty()
                : error(
                        Reason.INVALID_REPLICATION_FACTOR,
                        "These topics have more replicas than the remaining brokers %s can host: %s. Lower their replication factor with --reduce-replicas (reduce_replicas over HTTP), or keep more brokers."
                                .formatted(plan.eligibleBrokers(), firstOf(tooHigh)));
    }

    private void drain(int node) {
        Map<String, String> overrides =
                new HashMap<>(image.dynamicConfigs().brokers().getOrDefault(node, Map.of()));
        if (!Boolean.parseBoolean(overrides.put(ControllerTasks.DRAINING_KEY, "true"))) {
            changes.add(new BrokerConfigChanged(node, overrides));
        }
    }

    /** Records the defaults even if the config overrides one of them, because the other may still apply. */
    private void adjustDefaults() {
        if (resize instanceof Resize.Replicate) {
            return;
        }
        int recordedFactor = DefaultReplication.recordedFactor(image);
        int factor = factorAfter(recordedFactor);
        Map<String, String> before = DefaultReplication.recorded(image);
        Map<String, String> after = DefaultReplication.atResize(config, image, factor);
        boolean raisesMinIsr = !Objects.equals(before.get(MIN_ISR), after.get(MIN_ISR));
        if (factor != recordedFactor || raisesMinIsr) {
            changes.add(new BrokerConfigChanged(ClusterImage.RECORDED_DEFAULTS, after));
        }
        int current = config.defaultReplicationFactor();
        int wanted = factorAfter(current);
        if (wanted != current) {
            notes.add(
                    config.explicit(DefaultReplication.KEY).isPresent()
                            ? "%s is configured as %s. Change it to %s for new topics."
                                    .formatted(DefaultReplication.KEY, current, wanted)
                            : "The default replication factor of new topics changes from %s to %s."
                                    .formatted(current, wanted));
        }
        if (raisesMinIsr && config.explicit(MIN_ISR).isEmpty()) {
            notes.add("The default %s of all topics will be %s.".formatted(MIN_ISR, DefaultReplication.MIN_ISR));
        } else if (factor >= DefaultReplication.REPLICATED
                && config.explicit(MIN_ISR).equals(OptionalInt.of(1))) {
            notes.add("%s is configured as 1. Remove it, so that two replicas must have each acknowledged record."
                    .formatted(MIN_ISR));
        }
    }

    private int factorAfter(int before) {
        return resize instanceof Resize.Grow grow
                ? Math.max(before, grow.replicationFactor())
                : Math.min(before, image.brokers().size() - resize.leaving().size());
    }

    private void warnAboutMinIsr() {
        List<String> topics = plan.factorChanges().stream()
                .filter(change -> change.to()
                        <= EffectiveConfigs.ofTopic(
                                        config, image.topic(change.topic()).orElseThrow())
                                .minInsyncReplicas())
                .map(ResizePlan.FactorChange::topic)
                .toList();
        if (!topics.isEmpty()) {
            notes.add(
                    "These topics will have no more replicas than min.insync.replicas, so acks=all writes fail while any replica is down: "
                            + firstOf(topics) + ".");
        }
    }

    /** An internal topic that was created on one broker had its minimum capped at 1. The last step lifts the cap. */
    private void raiseMinIsr(InternalTopicDefinition definition, Resize.Grow grow) {
        TopicRegistration topic = image.topicsByName().get(definition.topic());
        String wanted =
                definition.initialConfigs(config, grow.replicationFactor()).getOrDefault(MIN_ISR, "1");
        if (topic == null || wanted.equals("1") || !"1".equals(topic.overrides().get(MIN_ISR))) {
            return;
        }
        notes.add("%s of %s changes from 1 to %s.".formatted(MIN_ISR, topic.name(), wanted));
        if (plan.remaining() == 0) {
            Map<String, String> overrides = new HashMap<>(topic.overrides());
            overrides.put(MIN_ISR, wanted);
            changes.add(new TopicConfigChanged(topic.id(), overrides));
        }
    }

    private void electPreferredLeaders() {
        Elections elections = new Elections(image.brokers());
        for (TopicRegistration topic : image.topicsById().values()) {
            for (PartitionRegistration partition : topic.partitions()) {
                elections
                        .electPreferred(partition)
                        .ifPresent(elected -> changes.add(new PartitionChanged(topic.id(), elected)));
            }
        }
    }

    private static String firstOf(List<String> names) {
        return names.size() <= MAX_NAMED_TOPICS
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, MAX_NAMED_TOPICS)) + " and " + (names.size() - MAX_NAMED_TOPICS)
                        + " more";
    }

    private static Optional<OperationError> error(Reason reason, String message) {
        return Optional.of(new OperationError(reason, message));
    }

    private static Decision<Outcome<Step>> reject(OperationError error) {
        return new Decision<>(List.of(), new Outcome.Refused<>(error));
    }
}
