package io.millrace.metadata.service;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.config.GroupConfig.InternalTopic;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.InternalTopics;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.ConfigOperation;
import io.millrace.metadata.controller.CreateTopic;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Creates internal topics on first use, with their full replication factor. In an incomplete cluster, waiting is better
 * than being left with one replica permanently. Thread-safe because it has no mutable state.
 */
public final class InternalTopicService {
    private static final Duration AUDIT_RETENTION = Duration.ofDays(7);

    private final ClusterView cluster;
    private final TopicService topics;
    private final int nodeCount;

    /**
     * Creates the service.
     *
     * @param nodeCount the configured number of brokers; 1 for a standalone broker
     */
    public InternalTopicService(ClusterView cluster, TopicService topics, int nodeCount) {
        this.cluster = cluster;
        this.topics = topics;
        this.nodeCount = nodeCount;
    }

    /** Returns the topic, creating it from {@code wanted} if it does not exist. */
    public Future<Outcome<TopicRegistration>> ensure(String name, InternalTopic wanted) {
        ClusterImage image = cluster.image();
        Optional<TopicRegistration> known = image.topic(name);
        if (known.isPresent()) {
            return Future.succeededFuture(Outcome.done(known.get()));
        }
        return topics.create(List.of(command(name, wanted, image)), false).map(outcomes -> created(name, outcomes));
    }

    private CreateTopic command(String name, InternalTopic wanted, ClusterImage image) {
        int nodes = Math.max(nodeCount, image.brokers().size());
        int replicationFactor = Math.min(wanted.replicationFactor(), nodes);
        List<ConfigOperation> configs = new ArrayList<>(List.of(
                ConfigOperation.set("cleanup.policy", InternalTopics.retainsAllRecords(name) ? "delete" : "compact"),
                ConfigOperation.set("compression.type", "producer"),
                ConfigOperation.set("segment.bytes", Integer.toString(wanted.segmentBytes()))));
        if (name.equals(InternalTopics.AUDIT)) {
            configs.add(ConfigOperation.set("retention.ms", Long.toString(AUDIT_RETENTION.toMillis())));
        } else if (InternalTopics.retainsAllRecords(name)) {
            configs.add(ConfigOperation.set("retention.ms", "-1"));
            configs.add(ConfigOperation.set("retention.bytes", "-1"));
        }
        wanted.minInSyncReplicas().ifPresent(replicas -> {
            int possible = Math.min(replicas, replicationFactor);
            configs.add(ConfigOperation.set("min.insync.replicas", Integer.toString(possible)));
        });
        return new CreateTopic(name, wanted.partitions(), replicationFactor, Map.of(), configs);
    }

    private Outcome<TopicRegistration> created(String name, List<Outcome<TopicRegistration>> outcomes) {
        Outcome<TopicRegistration> outcome = outcomes.get(0);
        if (outcome instanceof Outcome.Refused<TopicRegistration> refused
                && refused.error().reason() == Reason.TOPIC_ALREADY_EXISTS) {
            return cluster.image()
                    .topic(name)
                    .<Outcome<TopicRegistration>>map(Outcome::done)
                    .orElse(outcome); // Concurrently created and deleted again; the caller retries later.
        }
        return outcome;
    }
}
