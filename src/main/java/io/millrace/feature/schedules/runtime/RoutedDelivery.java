package io.millrace.feature.schedules.runtime;

import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.Clock;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.topic.ScheduleSettings;
import io.millrace.coordinator.transaction.ProducerIdentity;
import io.millrace.feature.BrokerServices;
import io.millrace.feature.schedules.delivery.DeliveryCluster;
import io.millrace.feature.schedules.index.ScheduledRecord;
import io.millrace.log.AppendOutcome;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.ConfigOperation;
import io.millrace.metadata.controller.CreateTopic;
import io.millrace.metadata.controller.placement.PlacementPlanner;
import io.millrace.metadata.topic.ScheduleTopics;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.service.AppendCommand;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Sends a dispatcher's requests to the brokers that the metadata names. Confined to the schedules' thread. */
final class RoutedDelivery implements DeliveryCluster {
    private static final long TIMEOUT_MS = DeliveryRpc.APPEND_TIMEOUT_MS + 1_000;

    /** Leaves room for the headers that a DLQ record adds. */
    private static final int DLQ_EXTRA_BYTES = 64 << 10;

    private final ScheduleContext shared;
    private final BrokerServices services;
    private final HostedPartition hosted;
    private final int leaderEpoch;
    private String transactionalId;

    RoutedDelivery(ScheduleContext shared, HostedPartition hosted, int leaderEpoch) {
        this.shared = shared;
        this.services = shared.services();
        this.hosted = hosted;
        this.leaderEpoch = leaderEpoch;
        this.transactionalId = transactionalId(hosted, 0);
    }

    private static String transactionalId(HostedPartition hosted, int slot) {
        return "__schedule." + hosted.topicPartition() + (slot == 0 ? "" : "#" + slot);
    }

    @Override
    public Future<Outcome<ProducerIdentity>> initProducer(int slot) {
        transactionalId = transactionalId(hosted, slot);
        return callCoordinator(DeliveryRpc.INIT, transactionalId);
    }

    @Override
    public Future<Optional<OperationError>> addPartitions(ProducerIdentity producer, List<TopicPartition> partitions) {
        return callCoordinator(DeliveryRpc.ADD, new DeliveryRpc.Add(transactionalId, producer, partitions))
                .map(RoutedDelivery::errorOf);
    }

    @Override
    public Future<Optional<OperationError>> append(TopicPartition partition, ByteBuffer batch) {
        ClusterImage image = services.cluster().image();
        Optional<TopicRegistration> topic =
                image.topic(partition.topic()).filter(found -> !ScheduleSettings.isEnabled(found.overrides()));
        Optional<PartitionRegistration> led =
                topic.flatMap(found -> found.partition(partition.partition())).filter(PartitionRegistration::hasLeader);
        if (led.isEmpty()) {
            return Future.succeededFuture(
                    Optional.of(new OperationError(Reason.LEADER_NOT_AVAILABLE, partition + " has no leader.")));
        }
        AppendCommand command =
                new AppendCommand(topic.orElseThrow().id(), partition.topic(), partition.partition(), batch);
        return here(services.peers()
                        .call(
                                led.get().leader(),
                                DeliveryRpc.APPEND,
                                new DeliveryRpc.Append(transactionalId, command),
                                TIMEOUT_MS))
                .map(RoutedDelivery::errorOf);
    }

    private static <T> Optional<OperationError> errorOf(Outcome<T> outcome) {
        return outcome instanceof Outcome.Refused<T> refused ? Optional.of(refused.error()) : Optional.empty();
    }

    @Override
    public Future<Outcome<Long>> appendProgress(ByteBuffer batch) {
        long deadlineNanos = shared.clock().nowNanos() + TIMEOUT_MS * Clock.NANOS_PER_MS;
        return here(hosted.coordinatorAppends().appendState(shared.context(), batch, leaderEpoch, deadlineNanos))
                .map(outcome -> outcome instanceof AppendOutcome.Appended appended
                        ? Outcome.done(appended.baseOffset())
                        : new Outcome.Refused<>(((AppendOutcome.Rejected) outcome).error()));
    }

    @Override
    public Future<Outcome<ProducerIdentity>> end(ProducerIdentity producer, boolean commit) {
        return callCoordinator(DeliveryRpc.END, new DeliveryRpc.End(transactionalId, producer, commit));
    }

    @Override
    public Function<ScheduledRecord, Outcome<TopicPartition>> targets() {
        ClusterImage image = services.cluster().image();
        String name = hosted.log().config().schedule().target();
        Optional<String> unusable = ScheduleTopics.targetError(image, name);
        TopicRegistration source = image.topicsById().get(hosted.topicId());
        if (unusable.isPresent() || source == null) {
            return record ->
                    Outcome.refused(Reason.INVALID_TOPIC, unusable.orElse("The schedule topic has been deleted."));
        }
        TopicRegistration target = image.topic(name).orElseThrow();
        TargetPartitioner partitioner = new TargetPartitioner(
                source.overrides()
                        .getOrDefault(ScheduleSettings.PARTITIONER_KEY, TargetPartitioner.AUTO)
                        .trim(),
                hosted.topicPartition().partition(),
                source.partitions().size(),
                target.partitions().size());
        Map<Integer, Outcome<TopicPartition>> known = new HashMap<>();
        Function<Integer, Outcome<TopicPartition>> lookUp = number -> writable(image, target, number);
        return record -> known.computeIfAbsent(partitioner.partitionOf(record), lookUp);
    }

    /** The coordinator could not end a transaction that includes a partition which rejects its marker. */
    private Outcome<TopicPartition> writable(ClusterImage image, TopicRegistration topic, int number) {
        if (number >= topic.partitions().size()) {
            return Outcome.refused(
                    Reason.UNKNOWN_TOPIC_OR_PARTITION,
                    "Partition " + number + " of topic '" + topic.name() + "' does not exist.");
        }
        PartitionRegistration partition = topic.partitions().get(number);
        TopicPartition name = new TopicPartition(topic.name(), number);
        if (partition.hasLeader()
                && partition.isr().size()
                        < partition.effectiveMinIsr(
                                shared.configs().of(image, topic).minInsyncReplicas())) {
            return Outcome.refused(
                    Reason.NOT_ENOUGH_REPLICAS, name + " has fewer in-sync replicas than min.insync.replicas.");
        }
        return partition
                .noLeaderError(topic.name())
                .<Outcome<TopicPartition>>map(Outcome.Refused::new)
                .orElseGet(() -> Outcome.done(name));
    }

    @Override
    public Future<Outcome<TopicPartition>> deadLetterPartition() {
        String name = ScheduleSettings.deadLetterTopic(hosted.topicPartition().topic());
        Optional<TopicRegistration> source = services.cluster().image().topic(hosted.topicId());
        if (source.isEmpty() || services.cluster().image().topic(name).isPresent()) {
            return Future.succeededFuture(existingDeadLetterPartition(name));
        }
        PartitionRegistration first = source.get().partitions().get(0);
        long maxBytes = Math.min(Integer.MAX_VALUE, (long) hosted.log().config().maxMessageBytes() + DLQ_EXTRA_BYTES);
        List<ConfigOperation> configs = List.of(
                ConfigOperation.set("errors.deadletterqueue.group.enable", "true"),
                ConfigOperation.set("cleanup.policy", "delete"),
                ConfigOperation.set("max.message.bytes", Long.toString(maxBytes)));
        int replicas = Math.min(
                first.targetReplicas().size(),
                PlacementPlanner.of(services.cluster().image()).eligible().size());
        return here(services.topics().create(List.of(new CreateTopic(name, 1, replicas, Map.of(), configs)), false))
                .map(outcomes -> outcomes.get(0) instanceof Outcome.Refused<TopicRegistration> refused
                                && refused.error().reason() != Reason.TOPIC_ALREADY_EXISTS
                        ? new Outcome.Refused<>(refused.error())
                        : existingDeadLetterPartition(name));
    }

    /** An unrelated topic could have the name, so it must have opted in. */
    private Outcome<TopicPartition> existingDeadLetterPartition(String name) {
        ClusterImage image = services.cluster().image();
        TopicRegistration topic = image.topicsByName().get(name);
        if (topic == null) {
            return Outcome.refused(Reason.UNKNOWN_TOPIC_OR_PARTITION, "Topic " + name + " does not exist yet.");
        }
        return shared.configs().of(image, topic).isDeadLetterTopic()
                        && image.mirrors().sourceOf(topic.id()).isEmpty()
                ? writable(
                        image,
                        topic,
                        hosted.topicPartition().partition() % topic.partitions().size())
                : Outcome.refused(
                        Reason.TOPIC_NOT_ALLOWED,
                        "Topic " + name + " is not a writable DLQ. Enable it with: millrace topic alter " + name
                                + " -c errors.deadletterqueue.group.enable=true");
    }

    @Override
    public Future<Void> pause(long delayMs) {
        return shared.context().owner().timer(delayMs);
    }

    private <Q> Future<Outcome<ProducerIdentity>> callCoordinator(PeerRequest<Q, ProducerIdentity> kind, Q request) {
        return here(services.coordinators().ofTransaction(transactionalId))
                .compose(found ->
                        here(services.peers().call(found.map(BrokerRegistration::nodeId), kind, request, TIMEOUT_MS)));
    }

    private <T> Future<T> here(Future<T> anywhere) {
        Promise<T> promise = ((ContextInternal) shared.context()).promise();
        anywhere.onComplete(promise);
        return promise.future();
    }
}
