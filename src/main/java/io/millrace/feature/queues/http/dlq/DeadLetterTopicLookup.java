package io.millrace.feature.queues.http.dlq;

import io.millrace.common.config.topic.ScheduleSettings;
import io.millrace.feature.queues.dlq.DeadLetterTopics;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.cluster.BrokerCall.OfTopic;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.group.TopicGroup;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.topic.ScheduleTopics;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds DLQ topics and the groups that use them. Thread-safe because it has no state of its own. */
final class DeadLetterTopicLookup {
    private static final String TOPIC_NAME = "errors.deadletterqueue.topic.name";

    private final ClusterView cluster;
    private final DeadLetterTopics topics;
    private final ScatterGather nodes;

    DeadLetterTopicLookup(ClusterView cluster, DeadLetterTopics topics, ScatterGather nodes) {
        this.cluster = cluster;
        this.topics = topics;
        this.nodes = nodes;
    }

    /** Returns all DLQ topics, sorted by name. */
    List<TopicRegistration> all() {
        return cluster.image().topicsById().values().stream()
                .filter(topics::isDlqEnabled)
                .sorted(Comparator.comparing(TopicRegistration::name))
                .toList();
    }

    TopicRegistration find(String name) {
        TopicRegistration topic = requireExisting(name);
        if (!topics.isDlqEnabled(topic)) {
            throw new RequestRejectedException(
                    ProblemCode.ILLEGAL_STATE,
                    "Topic " + name + " is not a DLQ topic: errors.deadletterqueue.group.enable is false.");
        }
        return topic;
    }

    TopicRegistration requireExisting(String name) {
        return cluster.image()
                .topic(name)
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.TOPIC_NOT_FOUND,
                        "Topic '" + name + "' does not exist. Check the name against the list of topics."));
    }

    /** Returns whether a topic is the DLQ of a schedule topic, which is written in transactions. */
    boolean isOfScheduleTopic(String name) {
        int end = name.length() - ScheduleSettings.DLQ_SUFFIX.length();
        return name.endsWith(ScheduleSettings.DLQ_SUFFIX)
                && !ScheduleTopics.targetOf(cluster.image(), name.substring(0, end))
                        .isEmpty();
    }

    /** Returns the groups whose config names this DLQ topic. */
    List<String> writers(String topic) {
        return cluster.image().dynamicConfigs().groups().entrySet().stream()
                .filter(group -> topic.equals(group.getValue().get(TOPIC_NAME)))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** Returns the groups with committed offsets in these topics, which would receive a redriven copy. */
    Future<Map<String, List<String>>> readers(Set<String> names) {
        Map<String, List<String>> readers = new HashMap<>();
        Future<?> all = Future.succeededFuture();
        for (String name : names) {
            all = all.compose(before -> nodes.query(TopicGroup.LOCAL, new OfTopic(name)))
                    .map(found -> readers.put(
                            name,
                            found.results().stream().map(TopicGroup::groupId).toList()));
        }
        return all.map(readers);
    }
}
