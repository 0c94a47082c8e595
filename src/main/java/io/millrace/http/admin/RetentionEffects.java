package io.millrace.http.admin;

import io.millrace.common.RecordAmount;
import io.millrace.common.TopicId;
import io.millrace.common.config.TopicConfig;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerConfigChanged;
import io.millrace.metadata.MetadataChange.TopicConfigChanged;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.service.ConfigService;
import io.millrace.monitoring.LocalReplicas;
import io.millrace.partition.service.ReadSource;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Computes the data that a config change would delete: records newly expired by retention, records subject to
 * compaction, and records that exist only in remote storage when tiering is disabled. Each broker checks the partitions
 * it leads. Thread-safe because it has no mutable state.
 */
public final class RetentionEffects {
    private static final String HERE = "retention-effects";

    private final ClusterView cluster;
    private final ConfigService configs;
    private final LocalReplicas replicas;
    private final Optional<ReadSource> readSource;
    private final ScatterGather nodes;

    public RetentionEffects(
            ClusterView cluster,
            ConfigService configs,
            LocalReplicas replicas,
            Optional<ReadSource> readSource,
            ScatterGather nodes) {
        this.readSource = readSource;
        this.cluster = cluster;
        this.configs = configs;
        this.replicas = replicas;
        this.nodes = nodes;
        nodes.register(HERE, this::here);
    }

    /**
     * Returns the effects of a validated but uncommitted change: {@code losses} by topic and cause, and the brokers
     * that did not respond.
     */
    Future<JsonObject> of(MetadataChange change) {
        ApiRequest question = new ApiRequest(
                HttpMethod.GET,
                "/admin/retention-effects",
                Map.of(),
                Map.of(),
                Map.of(),
                toJson(change).toBuffer());
        return nodes.query(HERE, question).map(answers -> {
            Map<String, JsonObject> topics = new TreeMap<>();
            answers.results()
                    .forEach(found -> topics.merge(
                            found.getString("topic") + " " + found.getString("how"), found, RetentionEffects::sum));
            return new JsonObject()
                    .put("losses", new JsonArray(List.copyOf(topics.values())))
                    .put("unanswered", answers.unresponsive());
        });
    }

    private static JsonObject sum(JsonObject one, JsonObject other) {
        for (String field : List.of("records", "bytes")) {
            one.put(field, one.getLong(field) + other.getLong(field));
        }
        return one;
    }

    private static JsonObject toJson(MetadataChange change) {
        JsonObject json = new JsonObject();
        Map<String, String> overrides = Map.of();
        if (change instanceof TopicConfigChanged topic) {
            json.put("topic", topic.topicId().toString());
            overrides = topic.overrides();
        } else if (change instanceof BrokerConfigChanged broker) {
            json.put("node", broker.nodeId());
            overrides = broker.overrides();
        }
        return json.put("overrides", new JsonObject(new HashMap<>(overrides)));
    }

    private static MetadataChange change(JsonObject json) {
        Map<String, String> overrides = new HashMap<>();
        json.getJsonObject("overrides").forEach(entry -> overrides.put(entry.getKey(), (String) entry.getValue()));
        return json.containsKey("topic")
                ? new TopicConfigChanged(TopicId.parse(json.getString("topic")).orElseThrow(), overrides)
                : new BrokerConfigChanged(json.getInteger("node"), overrides);
    }

    private Future<ApiReply> here(ApiRequest request) {
        MetadataChange change = change(request.body().toJsonObject());
        Function<TopicRegistration, TopicConfig> after = configs.effectiveAfter(change);
        List<Future<JsonObject>> looked = new ArrayList<>();
        for (TopicRegistration topic : cluster.image().topicsByName().values()) {
            TopicConfig now = configs.effective(topic);
            TopicConfig then = after.apply(topic);
            if (then.cleanupCompact() && !now.cleanupCompact()) {
                looked.add(Future.succeededFuture(loss(topic, "compact", replicas.leaderData(topic))));
            }
            if (now.tier().enabled() && then.tier().deletesRemoteData()) {
                looked.add(Future.succeededFuture(loss(topic, "store", replicas.remoteOnlyData(topic))));
            }
            if (deletesMore(now, then)) {
                Future<RecordAmount> expiring = readSource
                        .filter(stored -> now.tier().enabled())
                        .map(stored -> stored.expiring(topic, now, then))
                        .orElseGet(() -> replicas.expiring(topic, now, then));
                looked.add(expiring.map(amount -> loss(topic, "delete", amount)));
            }
        }
        return Future.all(looked)
                .map(all -> ApiReply.json(new JsonArray(all.<JsonObject>list().stream()
                        .filter(loss -> loss.getLong("records") > 0)
                        .toList())));
    }

    /** Returns whether the change can delete more data. Most config changes cannot. */
    static boolean deletesMore(TopicConfig now, TopicConfig then) {
        return then.cleanupDelete()
                && (!now.cleanupDelete()
                        || isLower(then.retentionMs(), now.retentionMs())
                        || isLower(then.retentionBytes(), now.retentionBytes()));
    }

    private static boolean isLower(long then, long now) {
        return then >= 0 && (now < 0 || then < now);
    }

    private static JsonObject loss(TopicRegistration topic, String how, RecordAmount amount) {
        return new JsonObject()
                .put("topic", topic.name())
                .put("how", how)
                .put("records", amount.records())
                .put("bytes", amount.bytes());
    }
}
