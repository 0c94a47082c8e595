package io.millrace.feature.queues.service;

import static io.millrace.common.concurrent.UseCases.await;
import static io.millrace.common.concurrent.UseCases.require;

import io.millrace.common.Clock;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicPartition;
import io.millrace.common.concurrent.UseCases;
import io.millrace.common.concurrent.UseCases.Rejection;
import io.millrace.feature.BrokerServices;
import io.millrace.feature.QueueRegistry;
import io.millrace.feature.queues.coordinator.ShareState;
import io.millrace.feature.queues.routing.RoutedShares;
import io.millrace.feature.queues.service.QueueCalls.Group;
import io.millrace.feature.queues.state.ShareOffsets;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.Decision;
import io.millrace.service.Permissions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Creates and deletes queues. A queue has no state of its own: it is a share group, that group's configs, and its topic. Every change
 * can be repeated, so a request that fails halfway is completed by the next. Immutable.
 *
 * @param mutating the services that make the changes; they reject them if the HTTP API is read-only
 */
public record QueueService(
        Vertx vertx,
        Clock clock,
        BrokerServices services,
        BrokerServices mutating,
        QueueCalls calls,
        ShareOffsets offsets,
        RoutedShares shares)
        implements QueueRegistry {
    /** A leader can learn of a new topic later than this broker. */
    private static final long START_TIMEOUT_MS = 10_000;

    private static final long START_RETRY_MS = 50;
    private static final int MAX_CONCURRENT_STARTS = 32;

    /** The counts are those of a new topic. */
    public record Create(
            Settings settings,
            @Nullable Integer partitions,
            @Nullable Integer replicationFactor) {}

    /** What a creation does, and what already exists, as sentences. */
    public record Creation(List<String> changes, List<String> notes, boolean changesExistingQueue) {}

    public static OperationError notFound(String name) {
        return new OperationError(
                Reason.GROUP_ID_NOT_FOUND, "Queue '" + name + "' does not exist. See 'millrace queue list'.");
    }

    /** Creates a queue, or changes its settings. */
    public Future<Outcome<Creation>> create(Create request, Permissions caller, boolean dryRun) {
        return UseCases.attempt(vertx, () -> {
            Outcome<Creation> first = await(tryCreate(request, caller, dryRun));
            // If another request has just created the topic, the second attempt finds it.
            Creation creation = first.fold(_ -> false, error -> error.reason() == Reason.TOPIC_ALREADY_EXISTS)
                    ? require(tryCreate(request, caller, dryRun))
                    : require(first);
            if (!dryRun) {
                start(request.settings().name());
            }
            return creation;
        });
    }

    private Future<Outcome<Creation>> tryCreate(Create request, Permissions caller, boolean dryRun) {
        return UseCases.attempt(vertx, () -> {
            Group group = await(calls.findGroup(request.settings().name()));
            return new QueueCreation(this, request, caller).run(latestImage(), group, dryRun);
        });
    }

    @Override
    public Future<Outcome<String>> createGroup(String name) {
        return UseCases.attempt(vertx, () -> {
            ClusterImage image = latestImage();
            if (image.topic(name).isEmpty()
                    || QueueConfigs.storedIn(image, name).isEmpty()) {
                throw new Rejection(Reason.ILLEGAL_STATE, "Its topic or its group configs could not be created.");
            }
            await(calls.createGroup(name));
            start(name);
            return name;
        });
    }

    /**
     * Gives a queue its start offsets without a worker. Only the jobs from there on are counted and listed if they are removed before
     * they are done.
     */
    private void start(String name) {
        List<String> consumed = await(topicsOf(name));
        TopicRegistration topic = latestImage().topic(name).orElse(null);
        if (topic == null || !consumed.contains(name)) {
            return; // An existing queue can consume topics with other names only. Its workers have started it there.
        }
        List<TopicPartition> partitions = IntStream.range(0, topic.partitions().size())
                .mapToObj(partition -> new TopicPartition(name, partition))
                .toList();
        await(offsets.of(name, partitions)).stream()
                .filter(offset -> offset.startOffset() == ShareState.UNSET)
                .map(offset -> new PartitionId(topic.id(), offset.partition().partition()))
                .gather(Gatherers.windowFixed(MAX_CONCURRENT_STARTS))
                .forEach(batch ->
                        batch.stream().map(id -> start(name, id)).toList().forEach(UseCases::require));
    }

    private Future<Outcome<Long>> start(String name, PartitionId id) {
        return UseCases.attempt(vertx, () -> {
            long deadlineMs = clock.monotonicMs() + START_TIMEOUT_MS;
            while (true) {
                Outcome<Long> loaded = await(shares.load(name, id));
                if (loaded instanceof Outcome.Done<Long>(Long logStartOffset)) {
                    return logStartOffset;
                }
                if (clock.monotonicMs() >= deadlineMs) {
                    throw new Rejection(
                            Reason.NOT_READY,
                            "Queue '" + name + "' exists, but could not be started in partition " + id.partition()
                                    + ". " + loaded.error().message() + " Create it again.");
                }
                await(vertx.timer(START_RETRY_MS));
            }
        });
    }

    @Override
    public Future<Outcome<Deletion>> delete(
            String name,
            boolean keepTopic,
            Permissions caller,
            boolean dryRun,
            Function<List<Object>, String> identify) {
        return UseCases.attempt(vertx, () -> {
            Group group = await(calls.findGroup(name));
            return new QueueDeletion(this, latestImage(), group, caller).run(keepTopic, dryRun, identify);
        });
    }

    /** This broker's own image may lack a change that another broker has just confirmed. */
    private ClusterImage latestImage() {
        return require(services.metadata().submit(state -> new Decision<>(List.of(), state.image())));
    }

    QueueConfigs configs() {
        return new QueueConfigs(services.configs());
    }

    @Override
    public Map<String, String> topicConfigs(String name) {
        return QueueConfigs.ofTopic(name);
    }

    @Override
    public Optional<String> settingsError(QueueRegistry.Settings settings) {
        return configs().errorOf(settings);
    }

    @Override
    public Map<String, String> groupConfigs(QueueRegistry.Settings settings, Map<String, String> current) {
        return configs().ofGroup(settings, current);
    }

    @Override
    public boolean isOwnTopic(TopicRegistration topic) {
        return QueueConfigs.isOwnTopic(topic);
    }

    @Override
    public String automaticDlq(String name) {
        return configs().automaticDlq(name);
    }

    @Override
    public Future<List<String>> topicsOf(String name) {
        return calls.findGroup(name).map(Group::topics);
    }
}
