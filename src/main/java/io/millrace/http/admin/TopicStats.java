package io.millrace.http.admin;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.millrace.cluster.isrmap.BrokerReport;
import io.millrace.cluster.isrmap.IsrMap;
import io.millrace.cluster.isrmap.ReplicaReport.Load;
import io.millrace.common.Clock;
import io.millrace.common.RecordAmount;
import io.millrace.http.ApiRequest;
import io.millrace.http.cluster.AssignedReplicas;
import io.millrace.http.cluster.BrokerCall;
import io.millrace.http.cluster.ReportedState;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.json.Doc;
import io.millrace.http.spec.Param;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.monitoring.BrokerDiagnostics;
import io.millrace.monitoring.LocalReplicas;
import io.millrace.monitoring.LocalReplicas.Replica;
import io.millrace.monitoring.PartitionRates;
import io.millrace.monitoring.PartitionRates.Rate;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates topic sizes and rates across brokers, each of which reports the partitions it leads. The values are null
 * if a partition is offline or its leader did not respond. Thread-safe because it has no mutable state.
 */
public final class TopicStats {
    static final Param COUNT = Param.flag(
            "count", "Whether to count the committed records, as the plan of a deletion does, instead of the offsets");

    private static final BrokerCall<Selection, List<Share>> HERE =
            BrokerCall.ofList("topic-figures", Selection.class, Share.class).inQuery("topics");

    /** Comma-separated topic names, or null for all topics. */
    private record Selection(@Nullable String topics) {}

    record TopicMetrics(
            String topic,
            @Nullable Double recordsInPerS,
            @Nullable Double bytesInPerS,
            @Nullable Double bytesOutPerS,
            @Nullable Long sizeBytes,

            @Doc("The offsets from the start to the end, or with `count` the committed records") @Nullable
            Long records,

            @Doc("With `count`, whether records is an estimate") @JsonInclude(NON_NULL) @Nullable
            Boolean recordsEstimated,

            @Doc(ReportedState.AGE) long ageMs) {
        TopicMetrics withRecords(RecordAmount amount) {
            return new TopicMetrics(
                    topic,
                    recordsInPerS,
                    bytesInPerS,
                    bytesOutPerS,
                    sizeBytes,
                    amount.records(),
                    amount.estimated(),
                    ageMs);
        }
    }

    /** The part of a topic that one broker reports. */
    private record Share(
            String topic,
            double recordsInPerS,
            double bytesInPerS,
            double bytesOutPerS,
            long sizeBytes,
            long records,
            long ageMs) {
        Share plus(Share other) {
            return new Share(
                    topic,
                    recordsInPerS + other.recordsInPerS,
                    bytesInPerS + other.bytesInPerS,
                    bytesOutPerS + other.bytesOutPerS,
                    sizeBytes + other.sizeBytes,
                    records + other.records,
                    Math.max(ageMs, other.ageMs));
        }

        TopicMetrics toMetrics(boolean complete) {
            return complete
                    ? new TopicMetrics(topic, recordsInPerS, bytesInPerS, bytesOutPerS, sizeBytes, records, null, ageMs)
                    : new TopicMetrics(topic, null, null, null, null, null, null, ageMs);
        }
    }

    private final ClusterView cluster;
    private final LocalReplicas replicas;
    private final PartitionRates rates;
    private final IsrMap isrMap;
    private final ScatterGather nodes;
    private final TopicRecordCounts counts;

    public TopicStats(ClusterView cluster, BrokerDiagnostics insight, ScatterGather nodes, Clock clock) {
        this.cluster = cluster;
        this.replicas = insight.replicas();
        this.rates = insight.history().rates();
        this.isrMap = insight.isrMap();
        this.nodes = nodes;
        this.counts = new TopicRecordCounts(cluster, replicas, nodes, clock);
        nodes.serveSync(
                HERE,
                selection -> chosen(selection).stream().map(this::localShare).toList());
    }

    /**
     * Returns the topics named in a query, or empty if the parameter is absent. This is the only place that parses
     * them.
     */
    static Optional<List<String>> requestedTopics(Map<String, String> query) {
        return split(query.get("topics"));
    }

    private static Optional<List<String>> split(@Nullable String topics) {
        return Optional.ofNullable(topics).map(names -> List.of(names.split(",", -1)));
    }

    /** Returns the metrics of all topics, by name. */
    Future<Map<String, TopicMetrics>> ofAll(ApiRequest request) {
        return sum(new Selection(null), ReportedState.maxAgeMs(request)).compose(topics -> counted(topics, request));
    }

    /**
     * Returns the metrics of the given topics, by name. Unknown topics are omitted. Reports cover only replicas, so the
     * brokers are always queried for views.
     */
    Future<Map<String, TopicMetrics>> of(List<String> names, ApiRequest request) {
        List<String> views = names.stream()
                .filter(cluster.image().views().byName()::containsKey)
                .toList();
        Future<Map<String, TopicMetrics>> ofViews = sum(views, 0);
        return sum(names, ReportedState.maxAgeMs(request))
                .compose(topics -> counted(topics, request))
                .compose(topics -> ofViews.map(found -> {
                    topics.putAll(found);
                    return topics;
                }));
    }

    /** Replaces the offsets with counts, if the request asks for that. */
    private Future<Map<String, TopicMetrics>> counted(Map<String, TopicMetrics> topics, ApiRequest request) {
        if (!request.queryFlag("count")) {
            return Future.succeededFuture(topics);
        }
        return counts.of(List.copyOf(topics.keySet())).map(amounts -> {
            topics.replaceAll((name, metrics) -> metrics.records() == null
                    ? metrics
                    : metrics.withRecords(amounts.getOrDefault(name, RecordAmount.ofOffsets(metrics.records()))));
            return topics;
        });
    }

    private Future<Map<String, TopicMetrics>> sum(List<String> names, long maxAgeMs) {
        return names.isEmpty()
                ? Future.succeededFuture(new HashMap<>())
                : sum(new Selection(String.join(",", names)), maxAgeMs);
    }

    private Future<Map<String, TopicMetrics>> sum(Selection selection, long maxAgeMs) {
        Collection<TopicRegistration> chosen = chosen(selection);
        AssignedReplicas assigned = new AssignedReplicas(chosen);
        ReportedState<Selection, Share> state = new ReportedState<>(
                HERE, broker -> assigned.reportOf(isrMap, broker), report -> reported(assigned, report));
        return state.query(nodes, selection, maxAgeMs).map(found -> {
            Map<String, Share> sums = new HashMap<>();
            chosen.forEach(topic -> sums.put(topic.name(), new Share(topic.name(), 0, 0, 0, 0, 0, 0)));
            found.results().forEach(share -> sums.merge(share.topic(), share, Share::plus));
            Map<String, TopicMetrics> topics = new HashMap<>();
            sums.forEach((name, sum) -> topics.put(
                    name,
                    sum.toMetrics(cluster.image()
                            .topic(name)
                            .filter(found::coversAllLeaders)
                            .isPresent())));
            return topics;
        });
    }

    /** Followers count for the rates, because consumers can fetch from them. */
    private static Stream<Share> reported(AssignedReplicas assigned, BrokerReport report) {
        return report.replicas().stream()
                .filter(replica -> replica.leadership().isPresent() || replica.hasTraffic())
                .map(replica -> {
                    Load load = replica.rates();
                    boolean leader = replica.leadership().isPresent();
                    var offsets = replica.offsets();
                    return new Share(
                            assigned.topicOf(replica).name(),
                            load.recordsIn(),
                            (double) load.bytesIn(),
                            (double) load.bytesOut(),
                            leader ? replica.sizeBytes() : 0,
                            leader ? offsets.highWatermark() - offsets.logStart() : 0,
                            report.ageMs());
                });
    }

    /** Skips topics that have been deleted in the meantime. */
    private Collection<TopicRegistration> chosen(Selection selection) {
        Optional<List<String>> names = split(selection.topics());
        return names.isEmpty()
                ? cluster.image().topicsByName().values()
                : names.get().stream()
                        .flatMap(name -> cluster.image().topic(name).stream())
                        .toList();
    }

    private Share localShare(TopicRegistration topic) {
        long sizeBytes = 0;
        long records = 0;
        for (Replica replica : replicas.of(topic)) {
            if (replica.serves()) {
                sizeBytes += replica.sizeBytes();
                records += replica.highWatermark() - replica.logStartOffset();
            }
        }
        Rate rate = rates.topics().getOrDefault(topic.name(), new Rate(topic.name(), Rate.ALL, 0, 0, 0));
        return new Share(topic.name(), rate.recordsIn(), rate.bytesIn(), rate.bytesOut(), sizeBytes, records, 0);
    }
}
