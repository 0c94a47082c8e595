package io.millrace.feature.tiering.http;

import static io.millrace.http.RequiredPermissions.onTopic;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.common.config.RemoteStoreConfig;
import io.millrace.feature.tiering.runtime.UploadStatus;
import io.millrace.feature.tiering.s3.RequestCounts;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RoutePermission;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.cluster.ScatterGather.Responses;
import io.millrace.http.proxy.TopicViews;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.RemoteLogRange;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.service.ConfigService;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Reports a topic's data in remote and local storage, its cost, and when the next upload is due. Each broker reports
 * the partitions it leads. Thread-safe because it has no mutable state.
 */
public final class StoredTopicResource {
    private static final String HERE = "store";
    private static final String REQUESTS = "store-requests";
    private static final String NEXT_COPY = "next_copy_in_ms";
    private static final double GIGABYTE = 1 << 30;

    private final ClusterView cluster;
    private final TopicViews views;
    private final ConfigService configs;
    private final Optional<UploadStatus> uploadStatus;
    private final ScatterGather nodes;
    private final int nodeId;

    /** @param uploadStatus empty on a broker without remote storage */
    public StoredTopicResource(
            ClusterView cluster,
            ConfigService configs,
            Optional<UploadStatus> uploadStatus,
            ScatterGather nodes,
            int nodeId) {
        this.cluster = cluster;
        this.views = new TopicViews(cluster);
        this.configs = configs;
        this.uploadStatus = uploadStatus;
        this.nodes = nodes;
        this.nodeId = nodeId;
    }

    public void addTo(RouteTable.Builder routes) {
        nodes.registerSync(HERE, this::here);
        nodes.registerSync(REQUESTS, request -> requestsHere());
        routes.get("/admin/topics/{topic}/store", onTopic(DESCRIBE), this::stored);
    }

    /** Returns an entry for each partition led here, plus one without a partition if remote storage is unavailable. */
    private JsonArray here(ApiRequest request) {
        JsonArray here = new JsonArray();
        uploadStatus.ifPresent(store -> {
            store.of(views.topic(request).id()).forEach(led -> here.add(toJson(led)));
            store.outage(views.topic(request).id())
                    .ifPresent(away -> here.add(new JsonObject()
                            .put("broker", nodeId)
                            .put("seconds", away.seconds())
                            .put("reason", away.message())));
        });
        return here;
    }

    private static JsonObject toJson(UploadStatus.PartitionStatus led) {
        OptionalLong dueInMs = led.next().dueInMs();
        return new JsonObject()
                .put("partition", led.partition())
                .put("start_offset", led.firstOffset())
                .put("disk_start_offset", led.diskStartOffset())
                .put("disk_bytes", led.diskBytes())
                .put("waiting_bytes", led.next().waitingBytes())
                .put(NEXT_COPY, dueInMs.isPresent() ? dueInMs.getAsLong() : null);
    }

    private Future<ApiReply> stored(ApiRequest request) {
        TopicRegistration topic = views.topic(request);
        if (topic.isView()) {
            throw new RequestRejectedException(ProblemCode.NOT_ALLOWED, topic.viewMessage("show the storage of"));
        }
        boolean toldWhy = request.permissions()
                .has(RoutePermission.onCluster(DESCRIBE)); // It reveals the storage endpoint and bucket.
        Future<JsonObject> stored =
                nodes.queryLeadersOf(HERE, request, topic).map(answers -> toJson(topic, answers, toldWhy));
        Optional<RemoteStoreConfig> prices = configs.effective().remoteStore();
        if (!toldWhy || prices.isEmpty()) {
            return stored.map(ApiReply::json);
        }
        List<Integer> all = cluster.image().brokers().keySet().stream().sorted().toList();
        return nodes.query(REQUESTS, request, all)
                .compose(answers -> stored.map(
                        shown -> ApiReply.json(shown.put("cluster_requests", requests(answers, prices.get())))));
    }

    private JsonArray requestsHere() {
        JsonArray here = new JsonArray();
        uploadStatus.map(UploadStatus::requests).ifPresent(rate -> {
            RequestCounts month = rate.perMonth();
            here.add(new JsonObject()
                    .put("writes", month.writes())
                    .put("lists", month.lists())
                    .put("reads", month.reads())
                    .put("window_ms", rate.windowMs()));
        });
        return here;
    }

    /** Cluster-wide, because a backup bundle contains data of many topics. */
    private static JsonObject requests(Responses answers, RemoteStoreConfig prices) {
        List<JsonObject> found = answers.results();
        RequestCounts month = new RequestCounts(sum(found, "writes"), sum(found, "lists"), sum(found, "reads"), 0);
        return new JsonObject()
                .put("writes_per_month", month.writes())
                .put("lists_per_month", month.lists())
                .put("reads_per_month", month.reads())
                .put("cost_per_month", month.cost(prices.pricePer1000Writes(), prices.pricePer1000Reads()))
                .put("window_ms", numbers(found, "window_ms").min(Long::compare).orElse(0L))
                .put("unanswered", answers.unresponsive());
    }

    private JsonObject toJson(TopicRegistration topic, Responses answers, boolean toldWhy) {
        Map<Integer, JsonObject> led = new HashMap<>();
        JsonArray away = new JsonArray();
        for (JsonObject found : answers.results()) {
            if (found.containsKey("partition")) {
                led.put(found.getInteger("partition"), found);
            } else {
                away.add(toldWhy ? found : found.putNull("reason"));
            }
        }
        List<JsonObject> partitions = topic.partitions().stream()
                .map(PartitionRegistration::partition)
                .map(number -> withStore(topic, number, led.getOrDefault(number, new JsonObject())))
                .toList();
        long storeBytes = sum(partitions, "store_bytes");
        double price = configs.effective()
                .remoteStore()
                .map(RemoteStoreConfig::pricePerGbMonth)
                .orElse(0.0);
        return new JsonObject()
                .put("topic", topic.name())
                .put("enabled", configs.effective(topic).tier().enabled())
                .put("store_bytes", storeBytes)
                .put("store_objects", sum(partitions, "store_objects"))
                .put("cost_per_month", storeBytes / GIGABYTE * price)
                .put("disk_bytes", sum(partitions, "disk_bytes"))
                .put("waiting_bytes", sum(partitions, "waiting_bytes"))
                .put(
                        NEXT_COPY,
                        numbers(partitions, NEXT_COPY).min(Long::compare).orElse(null))
                .put("away", away)
                .put("partitions", new JsonArray(partitions))
                .put("unanswered", answers.unresponsive());
    }

    /** The metadata has this even for a partition without a leader. */
    private JsonObject withStore(TopicRegistration topic, int partition, JsonObject led) {
        Optional<RemoteLogRange> mark = cluster.image().remoteLogRange(topic.id(), partition);
        return led.put("partition", partition)
                .put(
                        "store_end_offset",
                        mark.filter(known -> !known.isEmpty())
                                .map(RemoteLogRange::endOffset)
                                .orElse(null))
                .put("store_bytes", mark.map(RemoteLogRange::sizeBytes).orElse(0L))
                .put("store_objects", mark.map(RemoteLogRange::segments).orElse(0));
    }

    private static long sum(List<JsonObject> partitions, String field) {
        return numbers(partitions, field).mapToLong(Long::longValue).sum();
    }

    private static Stream<Long> numbers(List<JsonObject> partitions, String field) {
        return partitions.stream().map(partition -> partition.getLong(field)).filter(Objects::nonNull);
    }
}
