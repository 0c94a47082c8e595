package io.millrace.metadata.controller;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.memory.HeapAccount;
import io.millrace.common.memory.HeapBudget;
import io.millrace.common.memory.HeapUse;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.PartitionChanged;
import io.millrace.metadata.MetadataChange.PartitionsAdded;
import io.millrace.metadata.MetadataChange.ProducerIdsAllocated;
import io.millrace.metadata.MetadataChange.TopicCreated;
import io.millrace.metadata.MetadataChange.TopicDeleted;
import io.millrace.metadata.MetadataChange.ViewChanged;
import io.millrace.metadata.SoftDeletedTopic;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.config.EffectiveConfigs;
import io.millrace.metadata.controller.placement.PartitionAdmission;
import io.millrace.metadata.controller.placement.PartitionFootprint;
import io.millrace.metadata.controller.placement.ReplicaLoad;
import io.millrace.metadata.controller.placement.Resize;
import io.millrace.metadata.controller.placement.TopicRestorePlan;
import io.millrace.metadata.controller.protection.DeletionProtection;
import io.millrace.metadata.controller.rollback.ProducerIdRanges;
import io.millrace.metadata.internaltopic.InternalTopics;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Evaluates commands that change the cluster metadata. Pure: a state and a command go in, changes and a reply come out.
 * Rejecting one item of a request does not affect the others. Owned by the controller's worker, because of its random
 * source for topic IDs.
 */
public final class Controller {
    /** A command with more partitions would block all other commands for too long. */
    public static final int MAX_PARTITIONS_PER_COMMAND = 10_000;

    /** The number of producer IDs allocated per block. */
    public static final int PRODUCER_ID_BLOCK = 1_000;

    private final BrokerConfig startup;
    private final HeapAccount partitionHeap;
    private final ReplicaLoad replicaLoad = new ReplicaLoad();
    private final TopicNameIndex topicNames = new TopicNameIndex();
    private final TopicDecisions topics;
    private final RestoreDecisions restores;
    private final ConfigDecisions configs;
    private final ReassignmentDecisions reassignments;

    /**
     * Creates a controller.
     *
     * @param startup this broker's static config
     * @param random the source of topic IDs
     */
    public Controller(BrokerConfig startup, RandomGenerator random, HeapBudget heap) {
        this.partitionHeap = heap.account(HeapUse.PARTITIONS);
        this.startup = startup;
        this.reassignments = new ReassignmentDecisions(startup);
        this.topics = new TopicDecisions(startup, random, topicNames);
        this.restores = new RestoreDecisions(topicNames);
        this.configs = new ConfigDecisions(startup);
    }

    /** Creates a controller with the default heap limits. */
    public Controller(BrokerConfig startup, RandomGenerator random) {
        this(startup, random, HeapBudget.ofThisJvm());
    }

    /** Creates topics. The reply has one outcome per command, in order. */
    public Decision<List<Outcome<TopicRegistration>>> createTopics(
            ClusterState state, List<CreateTopic> commands, boolean validateOnly) {
        long partitions = commands.stream()
                .mapToLong(command -> Math.max(command.assignments().size(), Math.max(command.partitions(), 1)))
                .sum();
        if (partitions > MAX_PARTITIONS_PER_COMMAND) {
            return rejectAll(commands, partitions);
        }
        Decision<List<Outcome<MetadataChange>>> decision = decideSequentially(
                state,
                commands,
                withAdmission(
                        state,
                        (image, command) ->
                                topics.create(image, ViewDecisions.withoutDescribedDefaults(startup, image, command))));
        ClusterImage after = commands.stream().anyMatch(CreateTopic::isView)
                ? state.apply(decision.changes()).image()
                : state.image();
        List<Outcome<TopicRegistration>> reply = decision.reply().stream()
                .map(outcome -> outcome.map(change -> change instanceof ViewChanged view
                        ? after.topic(view.viewId()).orElseThrow()
                        : ((TopicCreated) change).topic()))
                .toList();
        return new Decision<>(validateOnly ? List.of() : decision.changes(), reply);
    }

    /**
     * Deletes topics. The reply has each topic's last registration, in order. A topic named more than once is not
     * deleted, because such a request is a mistake and its intent is unclear.
     */
    public Decision<List<Outcome<TopicRegistration>>> deleteTopics(ClusterState state, List<TopicSelector> selectors) {
        return deleteTopics(state, selectors, false);
    }

    /** As {@link #deleteTopics(ClusterState, List)}. With {@code purge}, the topics and the deleted topics with their names are erased at once. */
    public Decision<List<Outcome<TopicRegistration>>> deleteTopics(
            ClusterState state, List<TopicSelector> selectors, boolean purge) {
        BrokerConfig config = EffectiveConfigs.ofBroker(startup, state.image());
        List<MetadataChange> changes = new ArrayList<>();
        List<Outcome<TopicRegistration>> reply = new ArrayList<>();
        Set<TopicId> seen = new HashSet<>();
        Set<TopicId> repeated = selectors.stream()
                .flatMap(selector -> selector.find(state.image()).stream())
                .map(TopicRegistration::id)
                .filter(id -> !seen.add(id))
                .collect(Collectors.toSet());
        for (TopicSelector selector : selectors) {
            Outcome<TopicRegistration> outcome = delete(state.image(), selector, repeated);
            reply.add(outcome);
            if (outcome instanceof Outcome.Done<TopicRegistration> done
                    && done.value().isView()) {
                changes.add(new ViewChanged(done.value().id(), Optional.empty()));
            } else if (outcome instanceof Outcome.Done<TopicRegistration> done) {
                changes.addAll(SoftDeleteDecisions.softDelete(config, state, done.value(), purge));
                if (purge) {
                    changes.addAll(purgeTopics(state, done.value().name(), Optional.empty())
                            .changes());
                }
                changes.add(new TopicDeleted(done.value().id(), holders(state.image(), done.value())));
            }
        }
        return new Decision<>(changes, reply);
    }

    /** Any broker can still have a replica that was reassigned: it may have died before the cluster has noticed. */
    private static List<Integer> holders(ClusterImage image, TopicRegistration topic) {
        Set<Integer> holders = new TreeSet<>(topic.replicaBrokers());
        holders.addAll(image.brokers().keySet());
        return List.copyOf(holders);
    }

    /** Adds partitions to topics. The reply has one outcome per command, in order. */
    public Decision<List<Outcome<PartitionsAdded>>> addPartitions(
            ClusterState state, List<AddPartitions> commands, boolean validateOnly) {
        long partitions =
                commands.stream().mapToLong(command -> added(state, command)).sum();
        if (partitions > MAX_PARTITIONS_PER_COMMAND) {
            return rejectAll(commands, partitions);
        }
        Decision<List<Outcome<PartitionsAdded>>> decision =
                decideSequentially(state, commands, withAdmission(state, topics::addPartitions));
        return validateOnly ? new Decision<>(List.of(), decision.reply()) : decision;
    }

    /** Alters configs. The reply has one outcome per command, in order. */
    public Decision<List<Outcome<MetadataChange>>> alterConfigs(
            ClusterState state, List<AlterConfig> commands, boolean validateOnly) {
        Decision<List<Outcome<MetadataChange>>> decision = decideSequentially(state, commands, configs::alter);
        return validateOnly ? new Decision<>(List.of(), decision.reply()) : decision;
    }

    /** Reassigns partitions. The reply has one outcome per command, in order. */
    public Decision<List<Outcome<PartitionChanged>>> reassign(ClusterState state, List<AlterReassignment> commands) {
        return decideSequentially(state, commands, withAdmission(state, reassignments::alter));
    }

    /** Takes the next step of a resize, with at most {@code maxMoves} of its reassignments in progress. */
    public Decision<Outcome<ResizeDecisions.Step>> resize(ClusterState state, Resize resize, int maxMoves) {
        return new ResizeDecisions(this, startup, state, resize).step(maxMoves);
    }

    /** Returns what would remain restorable if a topic were deleted now. Callable from any thread. */
    public Optional<SoftDeleteDecisions.Restorable> restorable(ClusterView cluster, TopicRegistration topic) {
        ClusterImage image = cluster.image();
        return SoftDeleteDecisions.restorable(EffectiveConfigs.ofBroker(startup, image), image, topic);
    }

    /** Restores a deleted topic. */
    public Decision<Outcome<TopicRestorePlan>> restoreTopic(ClusterState state, RestoreTopic command) {
        Decision<Outcome<TopicRestorePlan>> decision = restores.restore(state, command);
        Outcome<TopicRestorePlan> outcome =
                admission(state).admit(state.image(), decision.reply(), plan -> decision.changes());
        return outcome instanceof Outcome.Done<TopicRestorePlan> ? decision : new Decision<>(List.of(), outcome);
    }

    /** Purges the restorable topics with a name, or the one with an ID. */
    public Decision<Outcome<List<SoftDeletedTopic>>> purgeTopics(
            ClusterState state, String name, Optional<TopicId> id) {
        Outcome<List<SoftDeletedTopic>> found =
                startup.deleteTopicEnable() ? SoftDeleteDecisions.find(state.image(), name, id) : deletionDisabled();
        List<MetadataChange> changes = new ArrayList<>();
        if (found instanceof Outcome.Done<List<SoftDeletedTopic>> done) {
            done.value()
                    .forEach(deleted -> changes.addAll(SoftDeleteDecisions.purge(
                            state, deleted.topic().id(), true, Optional.of(name).filter(all -> id.isEmpty()))));
        }
        return new Decision<>(changes, found);
    }

    private static <T> Outcome<T> deletionDisabled() {
        return Outcome.refused(
                Reason.TOPIC_DELETION_DISABLED, "Topic deletion is disabled: delete.topic.enable is false.");
    }

    /** Elects partition leaders. The reply has one outcome per command, in order. */
    public Decision<List<Outcome<PartitionChanged>>> electLeaders(ClusterState state, List<ElectLeader> commands) {
        return decideSequentially(state, commands, reassignments::elect);
    }

    /** Allocates the next block of producer IDs. The reply is its first ID. */
    public Decision<Long> allocateProducerIds(ClusterState state, long nowMs) {
        long first = ProducerIdRanges.firstOfBlock(state.nextProducerId(), nowMs);
        return new Decision<>(List.of(new ProducerIdsAllocated(first + PRODUCER_ID_BLOCK)), first);
    }

    private Outcome<TopicRegistration> delete(ClusterImage image, TopicSelector selector, Set<TopicId> repeated) {
        if (!startup.deleteTopicEnable()) {
            return deletionDisabled();
        }
        return selector.find(image)
                .map(topic -> delete(image, topic, repeated))
                .orElseGet(() -> unknownTopic(selector));
    }

    private Outcome<TopicRegistration> delete(ClusterImage image, TopicRegistration topic, Set<TopicId> repeated) {
        if (repeated.contains(topic.id())) {
            return Outcome.refused(
                    Reason.INVALID_REQUEST,
                    "Topic '" + topic.name() + "' appears more than once in the request and was not deleted.");
        }
        Optional<OperationError> stateLoss =
                InternalTopicDecisions.deletionError(topic).or(() -> DeletionProtection.deletionError(image, topic));
        if (stateLoss.isPresent()) {
            return new Outcome.Refused<>(stateLoss.get());
        }
        return topic.name().equals(InternalTopics.AUDIT) && startup.audit().toTopic()
                ? Outcome.refused(
                        Reason.TOPIC_NOT_ALLOWED,
                        topic.name() + " is the audit log and cannot be deleted. Its events expire after retention.ms.")
                : Outcome.done(topic);
    }

    private static Outcome<TopicRegistration> unknownTopic(TopicSelector selector) {
        return switch (selector) {
            case TopicSelector.ById byId ->
                Outcome.refused(Reason.UNKNOWN_TOPIC_ID, "Topic ID " + byId.id() + " does not exist.");
            case TopicSelector.ByName(String name) ->
                Outcome.refused(Reason.UNKNOWN_TOPIC_OR_PARTITION, "Topic '" + name + "' does not exist.");
        };
    }

    private static long added(ClusterState state, AddPartitions command) {
        return state.image()
                .topic(command.topic())
                .map(topic ->
                        Math.max(0L, (long) command.count() - topic.partitions().size()))
                .orElse(0L);
    }

    private PartitionAdmission admission(ClusterState state) {
        return new PartitionAdmission(partitionHeap, startup.nodeId(), state.image(), replicaLoad);
    }

    /**
     * Wraps a decision so that it also rejects the commands of a request whose new replicas would exceed the brokers'
     * heap limits.
     */
    private <C, T extends MetadataChange> BiFunction<ClusterImage, C, Outcome<T>> withAdmission(
            ClusterState state, BiFunction<ClusterImage, C, Outcome<T>> decide) {
        PartitionAdmission admission = admission(state);
        return (image, command) -> admission.admit(image, decide.apply(image, command), change -> List.of(change));
    }

    /** Evaluates each command against the image left by the previous ones. */
    private static <C, T extends MetadataChange> Decision<List<Outcome<T>>> decideSequentially(
            ClusterState state, List<C> commands, BiFunction<ClusterImage, C, Outcome<T>> decide) {
        ClusterState current = state;
        List<MetadataChange> changes = new ArrayList<>();
        List<Outcome<T>> reply = new ArrayList<>(commands.size());
        for (C command : commands) {
            Outcome<T> outcome = decide.apply(current.image(), command);
            reply.add(outcome);
            if (outcome instanceof Outcome.Done<T> done) {
                changes.add(done.value());
                current = current.apply(List.of(done.value()));
            }
        }
        return new Decision<>(changes, reply);
    }

    private <T> Decision<List<Outcome<T>>> rejectAll(List<?> commands, long partitions) {
        Outcome<T> refused = Outcome.refused(
                Reason.POLICY_VIOLATION,
                ("Too many partitions in one request: %s, but the maximum is %s. A broker can host at most %s"
                                + " replicas in total (%s).")
                        .formatted(
                                partitions,
                                MAX_PARTITIONS_PER_COMMAND,
                                PartitionFootprint.replicasIn(partitionHeap.limitBytes()),
                                HeapUse.PARTITIONS.configKey()));
        return new Decision<>(
                List.of(), commands.stream().map(command -> refused).toList());
    }
}
