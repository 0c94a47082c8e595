package io.millrace.metadata.service;

import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.MetadataChange.PartitionsAdded;
import io.millrace.metadata.SoftDeletedTopic;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.AddPartitions;
import io.millrace.metadata.controller.Controller;
import io.millrace.metadata.controller.CreateTopic;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.RestoreTopic;
import io.millrace.metadata.controller.SoftDeleteDecisions;
import io.millrace.metadata.controller.TopicSelector;
import io.millrace.metadata.controller.placement.TopicRestorePlan;
import io.millrace.metadata.runtime.MetadataCommands;
import io.millrace.metadata.runtime.RequestScope;
import io.vertx.core.Future;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Creates and deletes topics and adds partitions. The topics of a request fail independently, and outcomes are in
 * command order. Stateless and thread-safe.
 */
public final class TopicService {
    private final MetadataCommands metadata;
    private final Controller controller;
    private final ViewValidator views;
    private final TopicDrain drain;

    /** Creates a service that rejects views. */
    public TopicService(MetadataCommands metadata, Controller controller) {
        this(metadata, controller, ViewValidator.UNAVAILABLE, TopicDrain.NONE);
    }

    public TopicService(MetadataCommands metadata, Controller controller, ViewValidator views, TopicDrain drain) {
        this.metadata = metadata;
        this.controller = controller;
        this.views = views;
        this.drain = drain;
    }

    /** Returns this service with a destination that does not commit its commands. It drains no topic. */
    public TopicService with(MetadataCommands other) {
        return new TopicService(other, controller, views, TopicDrain.NONE);
    }

    /** Creates topics. A topic's creation completes when it can be produced to. */
    public Future<List<Outcome<TopicRegistration>>> create(List<CreateTopic> topics, boolean validateOnly) {
        return topics.stream()
                        .anyMatch(topic -> topic.isView()
                                || topic.configs().stream().anyMatch(config -> ViewValidator.covers(config.key())))
                ? ViewCommands.run(
                        topics,
                        validateOnly,
                        this::submit,
                        topic -> Optional.of(topic).filter(ViewValidator::covers),
                        views)
                : submit(topics, validateOnly);
    }

    private Future<List<Outcome<TopicRegistration>>> submit(List<CreateTopic> topics, boolean validateOnly) {
        return metadata.submit(state -> controller.createTopics(state, topics, validateOnly))
                .map(outcome -> perItemOutcomes(outcome, topics.size()));
    }

    /** Deletes topics. Each outcome holds the deleted registration. */
    public Future<List<Outcome<TopicRegistration>>> delete(List<TopicSelector> topics) {
        return delete(topics, false);
    }

    /** As {@link #delete(List)}. With {@code purge}, the topics are erased at once and cannot be restored. */
    public Future<List<Outcome<TopicRegistration>>> delete(List<TopicSelector> topics, boolean purge) {
        long maxDrainMs = RequestScope.allowedMs() / 2;
        Future<Void> drained = TopicDrain.NONE.equals(drain)
                ? Future.succeededFuture()
                : metadata.submit(state ->
                                new Decision<>(List.of(), deleted(controller.deleteTopics(state, topics, purge))))
                        .compose(doomed -> drain.drain(doomed.fold(found -> found, error -> List.of()), maxDrainMs));
        return drained.compose(ready -> metadata.submit(state -> controller.deleteTopics(state, topics, purge)))
                .map(outcome -> perItemOutcomes(outcome, topics.size()));
    }

    private static List<TopicRegistration> deleted(Decision<List<Outcome<TopicRegistration>>> deletion) {
        return deletion.reply().stream()
                .flatMap(outcome -> outcome.fold(Stream::of, error -> Stream.<TopicRegistration>empty()))
                .toList();
    }

    /** Returns what would remain restorable if a topic were deleted now. */
    public Optional<SoftDeleteDecisions.Restorable> restorable(ClusterView cluster, TopicRegistration topic) {
        return controller.restorable(cluster, topic);
    }

    /** Purges the restorable topics with a name, or the one with an ID. */
    public Future<Outcome<List<SoftDeletedTopic>>> purge(String name, Optional<TopicId> id) {
        return metadata.submit(state -> controller.purgeTopics(state, name, id))
                .map(outcome -> outcome.flatMap(done -> done));
    }

    /** Restores a deleted topic. */
    public Future<Outcome<TopicRestorePlan>> restore(RestoreTopic topic) {
        return metadata.submit(state -> controller.restoreTopic(state, topic))
                .map(outcome -> outcome.flatMap(done -> done));
    }

    /** Adds partitions after the existing ones. */
    public Future<List<Outcome<PartitionsAdded>>> addPartitions(List<AddPartitions> topics, boolean validateOnly) {
        return metadata.submit(state -> controller.addPartitions(state, topics, validateOnly))
                .map(outcome -> perItemOutcomes(outcome, topics.size()));
    }

    /** Returns a command's per-item outcomes, or its overall error repeated for each item. */
    static <T> List<Outcome<T>> perItemOutcomes(Outcome<List<Outcome<T>>> outcome, int count) {
        return outcome instanceof Outcome.Done<List<Outcome<T>>> done
                ? done.value()
                : Collections.nCopies(count, outcome.propagate());
    }
}
