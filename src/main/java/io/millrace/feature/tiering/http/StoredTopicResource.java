package io.millrace.feature.tiering.http;

import static io.millrace.http.RequiredPermissions.onTopic;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.common.config.RemoteStoreConfig;
import io.millrace.feature.tiering.http.TopicStorage.Outage;
import io.millrace.feature.tiering.http.TopicStorage.Partition;
import io.millrace.feature.tiering.http.TopicStorage.Requests;
import io.millrace.feature.tiering.runtime.UploadStatus;
import io.millrace.feature.tiering.s3.RequestCounts;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RoutePermission;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.Gathered;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.proxy.TopicViews;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.RemoteLogRange;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.service.ConfigService;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reports a topic's data in remote and local storage, its cost, and when the next upload is due. Each broker reports
 * the partitions it leads. Thread-safe because it has no mutable state.
 */
public final class StoredTopicResource {
    private static final String HERE = "store";
    private static final String REQUESTS = "store-requests";
    private static final double GIGABYTE = 1 << 30;

    private final ClusterView cluster;
    private final TopicViews views;
    private final ConfigService configs;
    private final Optional<UploadStatus> uploadStatus;
    private final ScatterGather nodes;
    private final int nodeId;

    /** One partition that a broker leads. Without a partition, the row is an {@link Outage}. */
    private record LocalPartition(
            @Nullable Integer partition,
            @Nullable Long startOffset,
            @Nullable Long diskStartOffset,
            @Nullable Long diskBytes,
            @Nullable Long waitingBytes,
            @Nullable Long nextCopyInMs) {
        static final LocalPartition UNREPORTED = new LocalPartition(null, null, null, null, null, null);
    }

    private record MonthlyRequests(long writes, long lists, long reads, long windowMs) {}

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
        nodes.serveSync(HERE, this::here);
        nodes.serveSync(REQUESTS, request -> requestsHere());
        routes.get(
                        "/admin/topics/{topic}/store",
                        onTopic(DESCRIBE),
                        "Returns a topic's tiered storage usage, its cost and the time of the next upload")
                .handle(TopicStorage.class, this::storage);
    }

    /** Returns a row for each partition led here, and one more if remote storage is unavailable. */
    private List<Record> here(ApiRequest request) {
        List<Record> rows = new ArrayList<>();
        uploadStatus.ifPresent(uploads -> {
            TopicRegistration topic = views.topic(request);
            uploads.of(topic.id()).forEach(led -> rows.add(localPartition(led)));
            uploads.outage(topic.id())
                    .ifPresent(outage -> rows.add(new Outage(nodeId, outage.seconds(), outage.message())));
        });
        return rows;
    }

    private static LocalPartition localPartition(UploadStatus.PartitionStatus led) {
        OptionalLong dueInMs = led.next().dueInMs();
        return new LocalPartition(
                led.partition(),
                led.firstOffset(),
                led.diskStartOffset(),
                led.diskBytes(),
                led.next().waitingBytes(),
                dueInMs.isPresent() ? dueInMs.getAsLong() : null);
    }

    private Future<TopicStorage> storage(ApiRequest request) {
        TopicRegistration topic = views.topic(request);
        if (topic.isView()) {
            throw new RequestRejectedException(ProblemCode.NOT_ALLOWED, topic.viewMessage("show the storage of"));
        }
        // The cause of an outage reveals the storage endpoint and bucket.
        boolean seesCluster = request.permissions().has(RoutePermission.onCluster(DESCRIBE));
        Future<Gathered<JsonObject>> leaders = nodes.queryLeadersOf(HERE, request, topic);
        Optional<RemoteStoreConfig> prices = configs.effective().remoteStore();
        if (!seesCluster || prices.isEmpty()) {
            return leaders.map(responses -> combine(topic, responses, seesCluster, null));
        }
        List<Integer> all = cluster.image().brokers().keySet().stream().sorted().toList();
        return nodes.query(REQUESTS, request, all)
                .compose(rates ->
                        leaders.map(responses -> combine(topic, responses, true, requests(rates, prices.get()))));
    }

    private List<MonthlyRequests> requestsHere() {
        return uploadStatus.map(UploadStatus::requests).stream()
                .map(rate -> {
                    RequestCounts month = rate.perMonth();
                    return new MonthlyRequests(month.writes(), month.lists(), month.reads(), rate.windowMs());
                })
                .toList();
    }

    private static Requests requests(Gathered<JsonObject> responses, RemoteStoreConfig prices) {
        List<MonthlyRequests> brokers = responses.as(MonthlyRequests.class);
        RequestCounts month = new RequestCounts(
                sum(brokers, MonthlyRequests::writes),
                sum(brokers, MonthlyRequests::lists),
                sum(brokers, MonthlyRequests::reads),
                0);
        return new Requests(
                month.writes(),
                month.lists(),
                month.reads(),
                month.cost(prices.pricePer1000Writes(), prices.pricePer1000Reads()),
                brokers.stream().mapToLong(MonthlyRequests::windowMs).min().orElse(0),
                responses.unresponsive());
    }

    private TopicStorage combine(
            TopicRegistration topic, Gathered<JsonObject> responses, boolean seesCluster, @Nullable Requests requests) {
        Map<Integer, LocalPartition> led = new HashMap<>();
        responses.as(LocalPartition.class).stream()
                .filter(row -> row.partition() != null)
                .forEach(row -> led.put(row.partition(), row));
        List<Outage> outages = responses.as(Outage.class).stream()
                .filter(row -> row.reason() != null)
                .map(outage -> seesCluster ? outage : new Outage(outage.broker(), outage.seconds(), null))
                .toList();
        List<Partition> partitions = topic.partitions().stream()
                .map(PartitionRegistration::partition)
                .map(number -> partition(topic, number, led.getOrDefault(number, LocalPartition.UNREPORTED)))
                .toList();
        long remoteBytes = sum(partitions, Partition::remoteBytes);
        double price = configs.effective()
                .remoteStore()
                .map(RemoteStoreConfig::pricePerGbMonth)
                .orElse(0.0);
        return new TopicStorage(
                topic.name(),
                configs.effective(topic).tier().enabled(),
                remoteBytes,
                sum(partitions, Partition::storeObjects),
                remoteBytes / GIGABYTE * price,
                sum(partitions, Partition::diskBytes),
                sum(partitions, Partition::waitingBytes),
                partitions.stream()
                        .map(Partition::nextCopyInMs)
                        .filter(Objects::nonNull)
                        .min(Long::compare)
                        .orElse(null),
                outages,
                partitions,
                responses.unresponsive(),
                requests);
    }

    /** The metadata has the remote range even for a partition without a leader. */
    private Partition partition(TopicRegistration topic, int number, LocalPartition local) {
        Optional<RemoteLogRange> remote = cluster.image().remoteLogRange(topic.id(), number);
        return new Partition(
                number,
                local.startOffset(),
                local.diskStartOffset(),
                local.diskBytes(),
                local.waitingBytes(),
                local.nextCopyInMs(),
                remote.filter(range -> !range.isEmpty())
                        .map(RemoteLogRange::endOffset)
                        .orElse(null),
                remote.map(RemoteLogRange::sizeBytes).orElse(0L),
                remote.map(RemoteLogRange::segments).orElse(0));
    }

    private static <T> long sum(List<T> rows, Function<T, @Nullable Long> value) {
        return rows.stream()
                .map(value)
                .filter(Objects::nonNull)
                .mapToLong(Long::longValue)
                .sum();
    }
}
