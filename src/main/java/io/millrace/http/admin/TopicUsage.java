package io.millrace.http.admin;

import io.millrace.common.ActiveProducer;
import io.millrace.common.Outcome;
import io.millrace.common.RecordAmount;
import io.millrace.coordinator.group.service.GroupDiagnostics;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.CallerPermissions;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.InternalTopics;
import io.millrace.metadata.TopicRegistration;
import io.millrace.monitoring.BrokerDiagnostics;
import io.millrace.monitoring.PartitionRates.Rate;
import io.millrace.partition.service.PartitionRef;
import io.millrace.partition.service.ProducerStateService;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Reports a topic's contents and current usage, which the plan of every destructive change includes. Each broker
 * reports the partitions it leads and the groups it coordinates. Thread-safe because it has no mutable state.
 */
public final class TopicUsage {
    private static final String HERE = "topic-use";
    /** A producer that wrote within this time is considered active. */
    private static final long RECENT_MS = 600_000;

    private final ClusterView cluster;
    private final BrokerDiagnostics insight;
    private final GroupDiagnostics groups;
    private final ProducerStateService producers;
    private final ScatterGather nodes;
    private final LongSupplier nowMs;

    /**
     * Creates an instance.
     *
     * @param nowMs the wall clock, for comparison with record timestamps
     */
    public TopicUsage(
            ClusterView cluster,
            BrokerDiagnostics insight,
            GroupDiagnostics groups,
            ProducerStateService producers,
            ScatterGather nodes,
            LongSupplier nowMs) {
        this.cluster = cluster;
        this.insight = insight;
        this.groups = groups;
        this.producers = producers;
        this.nodes = nodes;
        this.nowMs = nowMs;
        nodes.register(HERE, this::here);
    }

    /** Returns the usage of one topic, for the plan of a change to it. */
    Future<JsonObject> of(TopicRegistration topic, CallerPermissions callerPermissions) {
        ApiRequest question = new ApiRequest(
                HttpMethod.GET, "/admin/topic-use", Map.of("topic", topic.name()), Map.of(), Map.of(), Buffer.buffer());
        return nodes.queryLeaders(HERE, question, topic.name(), InternalTopics.CONSUMER_OFFSETS)
                .map(answers -> {
                    JsonObject use = sum(answers.results()).put("unanswered", answers.unresponsive());
                    if (!answers.coversAllLeaders(topic)) {
                        use.putNull("records")
                                .putNull("bytes")
                                .putNull("records_in_per_s")
                                .putNull("producers");
                    }
                    return use.put("groups", GroupViews.filterVisible(use.getJsonArray("groups"), callerPermissions));
                });
    }

    /** A producer that writes to several brokers is counted once. */
    private static JsonObject sum(List<JsonObject> found) {
        RecordAmount held = RecordAmount.NONE;
        double rate = 0;
        JsonArray groups = new JsonArray();
        Set<Object> producers = new HashSet<>();
        for (JsonObject node : found) {
            held = held.plus(new RecordAmount(node.getLong("records"), node.getLong("bytes")));
            rate += node.getDouble("records_in_per_s");
            groups.addAll(node.getJsonArray("groups"));
            node.getJsonArray("producers").forEach(producers::add);
        }
        return new JsonObject()
                .put("records", held.records())
                .put("bytes", held.bytes())
                .put("records_in_per_s", rate)
                .put("producers", producers.size())
                .put("groups", groups);
    }

    private Future<ApiReply> here(ApiRequest request) {
        TopicRegistration topic =
                cluster.image().topic(request.pathParameter("topic")).orElseThrow();
        JsonArray reading = new JsonArray();
        GroupList.ofTopic(groups, topic.name()).forEach(reading::add);
        RecordAmount held = insight.replicas().leaderData(topic);
        Rate none = new Rate(topic.name(), Rate.ALL, 0, 0, 0);
        Rate rate = insight.history().rates().topics().getOrDefault(topic.name(), none);
        return producersOf(topic)
                .map(ids -> ApiReply.json(new JsonArray()
                        .add(new JsonObject()
                                .put("records", held.records())
                                .put("bytes", held.bytes())
                                .put("records_in_per_s", rate.recordsIn())
                                .put("producers", new JsonArray(List.copyOf(ids)))
                                .put("groups", reading))));
    }

    /** Returns the IDs of recently active idempotent producers. Other producers show up only in the rate. */
    private Future<Set<Long>> producersOf(TopicRegistration topic) {
        List<Future<Outcome<List<ActiveProducer>>>> asked = new ArrayList<>();
        insight.replicas().of(topic).stream()
                .filter(replica -> replica.serves() && replica.logEndOffset() > replica.logStartOffset())
                .forEach(replica -> asked.add(producers.activeProducers(
                        new PartitionRef(topic.id(), topic.name(), replica.partition(), -1))));
        long since = nowMs.getAsLong() - RECENT_MS;
        return Future.join(asked).otherwiseEmpty().map(all -> {
            Set<Long> ids = new HashSet<>();
            for (Future<Outcome<List<ActiveProducer>>> answer : asked) {
                if (answer.succeeded() && answer.result() instanceof Outcome.Done<List<ActiveProducer>> done) {
                    done.value().stream()
                            .filter(producer -> producer.lastTimestampMs() >= since)
                            .forEach(producer -> ids.add(producer.producerId()));
                }
            }
            return ids;
        });
    }
}
