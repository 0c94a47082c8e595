package io.millrace.metadata.service;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.CreateTopic;
import io.millrace.metadata.internaltopic.InternalTopicDefinition;
import io.millrace.metadata.topic.TopicNames;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Creates missing topics for producers if {@code auto.create.topics.enable} allows it. Stateless and thread-safe. */
public final class TopicAutoCreation {
    private final ClusterView cluster;
    private final TopicService topics;
    private final ConfigService configs;

    public TopicAutoCreation(ClusterView cluster, TopicService topics, ConfigService configs) {
        this.cluster = cluster;
        this.topics = topics;
        this.configs = configs;
    }

    /**
     * Returns the command that auto-creates a topic; empty if that is not allowed.
     *
     * <p>As in Kafka, this broker's configured partition count and replication factor take precedence over the
     * controller's. Neither applies to an internal topic.
     */
    public static Optional<CreateTopic> createCommand(BrokerConfig own, String name) {
        if (!own.autoCreateTopicsEnable()) {
            return Optional.empty();
        }
        if (InternalTopicDefinition.of(name).isPresent()) {
            return Optional.of(CreateTopic.withDefaults(name));
        }
        return Optional.of(new CreateTopic(
                name,
                own.explicit("num.partitions").orElse(CreateTopic.DEFAULT),
                own.explicit("default.replication.factor").orElse(CreateTopic.DEFAULT),
                Map.of(),
                List.of()));
    }

    /**
     * Returns the named topic, creating it if necessary.
     *
     * @param mayCreate throws if the caller may not create the topic; not called if the topic exists
     */
    public Future<Outcome<TopicRegistration>> findOrCreate(String name, Runnable mayCreate) {
        Optional<TopicRegistration> known = cluster.image().topic(name);
        if (known.isPresent()) {
            return Future.succeededFuture(Outcome.done(known.get()));
        }
        mayCreate.run();
        return createCommand(configs.effective(), name)
                .map(command -> topics.create(List.of(command), false)
                        .map(outcomes -> createdOrExisting(name, outcomes.get(0))))
                .orElseGet(() -> Future.succeededFuture(unknownTopic(name)));
    }

    /** Another request may have created the topic first. */
    private Outcome<TopicRegistration> createdOrExisting(String name, Outcome<TopicRegistration> outcome) {
        boolean faster = outcome instanceof Outcome.Refused<TopicRegistration> refused
                && refused.error().reason() == Reason.TOPIC_ALREADY_EXISTS;
        return faster ? cluster.image().topic(name).map(Outcome::done).orElseGet(() -> unknownTopic(name)) : outcome;
    }

    private static Outcome<TopicRegistration> unknownTopic(String name) {
        return Outcome.refused(
                Reason.UNKNOWN_TOPIC_OR_PARTITION,
                TopicNames.validationError(name)
                        .orElse("Topic '" + name
                                + "' does not exist. Create it, or enable auto.create.topics.enable."));
    }
}
