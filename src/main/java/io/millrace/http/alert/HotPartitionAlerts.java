package io.millrace.http.alert;

import io.millrace.common.OperationError;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.json.ApiJson;
import io.millrace.http.records.RecordKeyJson;
import io.millrace.monitoring.HotPartition;
import io.millrace.monitoring.HotPartitionDetector;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The {@code hot_partition} alert. Keys are record data, so the alert that brokers exchange and send to receivers has
 * none. They are added to a user's response, by the partition's leader, if that user may read the topic. Thread-safe
 * because it has no mutable state.
 */
public final class HotPartitionAlerts implements AlertSource {
    private static final String KIND = "hot_partition";
    private static final String KEYS_HERE = "hot-partition-keys";

    private final HotPartitionDetector detector;
    private final ScatterGather nodes;
    private final Supplier<Optional<OperationError>> staleAclError;

    /** Creates the alerts, and starts serving the keys to other brokers. */
    public HotPartitionAlerts(
            HotPartitionDetector detector, ScatterGather nodes, Supplier<Optional<OperationError>> staleAclError) {
        this.detector = detector;
        this.nodes = nodes;
        this.staleAclError = staleAclError;
        nodes.register(KEYS_HERE, request -> Future.succeededFuture(ApiReply.json(keysHere(request))));
    }

    @Override
    public List<LocalAlert> current() {
        return detector.current().stream()
                .map(hot -> new LocalAlert(
                        KIND,
                        hot.message(),
                        Map.of("topic", hot.id().topic(), "partition", hot.id().partition()),
                        false))
                .toList();
    }

    /** Returns the alerts without those about topics that the caller cannot see, and with the keys that it may read. */
    Future<List<JsonObject>> forCaller(List<JsonObject> alerts, ApiRequest request) {
        List<JsonObject> visible = alerts.stream()
                .filter(alert -> !isHot(alert) || request.permissions().canSeeTopic(alert.getString("topic")))
                .toList();
        List<Integer> leaders = visible.stream()
                .filter(alert -> isHot(alert) && !Alerts.isStale(alert) && mayRead(request, alert.getString("topic")))
                .map(alert -> alert.getInteger("broker"))
                .toList();
        return nodes.query(KEYS_HERE, request, leaders)
                .map(found -> visible.stream()
                        .map(alert -> withKeys(alert, found.results(), request))
                        .toList());
    }

    private JsonObject withKeys(JsonObject alert, List<JsonObject> samples, ApiRequest request) {
        return samples.stream()
                .filter(sample -> isHot(alert)
                        && sample.getString("topic").equals(alert.getString("topic"))
                        && sample.getInteger("partition").equals(alert.getInteger("partition"))
                        && mayRead(request, alert.getString("topic")))
                .findFirst()
                .map(sample -> alert.copy().mergeIn(sample))
                .orElse(alert);
    }

    private JsonArray keysHere(ApiRequest request) {
        return new JsonArray(detector.current().stream()
                .filter(hot -> mayRead(request, hot.id().topic()))
                .flatMap(hot -> toJson(hot).stream())
                .toList());
    }

    private static Optional<JsonObject> toJson(HotPartition hot) {
        return hot.keys()
                .map(sample -> new JsonObject()
                        .put("topic", hot.id().topic())
                        .put("partition", hot.id().partition())
                        .put("sampled_records", sample.records())
                        .put(
                                "keys",
                                new JsonArray(sample.keys().stream()
                                        .map(key -> ApiJson.convert(RecordKeyJson.of(key.item()), JsonObject.class)
                                                .put("share", (double) key.count() / sample.records()))
                                        .toList())));
    }

    private boolean mayRead(ApiRequest request, String topic) {
        return staleAclError.get().isEmpty() && request.permissions().mayRead(topic);
    }

    private static boolean isHot(JsonObject alert) {
        return KIND.equals(Alerts.kind(alert));
    }
}
