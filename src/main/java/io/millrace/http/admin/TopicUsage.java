package io.millrace.http.admin;

import io.millrace.common.ActiveProducer;
import io.millrace.common.Outcome;
import io.millrace.coordinator.group.service.GroupDiagnostics;
import io.millrace.http.CallerPermissions;
import io.millrace.http.cluster.BrokerCall;
import io.millrace.http.cluster.BrokerCall.OfTopic;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.group.TopicGroup;
import io.millrace.http.json.Doc;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.monitoring.BrokerDiagnostics;
import io.millrace.monitoring.LocalReplicas.Replica;
import io.millrace.monitoring.PartitionRates.Rate;
import io.millrace.monitoring.UnavailablePartitions;
import io.millrace.partition.service.PartitionRef;
import io.millrace.partition.service.ProducerStateService;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reports a topic's contents and current usage, which the plan of every destructive change includes. Each broker
 * reports the partitions it leads and the groups it coordinates. Thread-safe because it has no mutable state.
 */
public final class TopicUsage {
    private static final BrokerCall<OfTopic, List<LocalUse>> HERE =
            BrokerCall.ofList("topic-use", OfTopic.class, LocalUse.class).inPath("topic");
    /** A producer that wrote within this time is considered active. */
    private static final long RECENT_MS = 600_000;

    /** The totals are null if a leader did not respond. */
    public record TopicUse(
            @Doc("The committed records") @Nullable Long records,
            @Doc("Whether records is an estimate") boolean recordsEstimated,

            @Doc("The sum of the partitions' end offsets. It grows whenever records arrive") @Nullable
            Long endOffsetSum,

            @Nullable Long bytes,
            @Nullable Double recordsInPerS,
            @Nullable Integer producers,
            List<TopicGroup> groups,

            @Doc(ScatterGather.UNRESPONSIVE) List<Integer> unresponsiveBrokers) {}

    /** A broker of 1.0.0 omits {@code endOffsetSum}. */
    private record LocalUse(
            long records,
            boolean counted,
            long endOffsetSum,
            long bytes,
            double recordsInPerS,
            Set<Long> producers,
            List<TopicGroup> groups) {}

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
        nodes.serve(HERE, this::here);
    }

    /** Returns the usage of one topic, for the plan of a change to it. */
    Future<TopicUse> of(TopicRegistration topic, CallerPermissions callerPermissions) {
        return nodes.queryLeaders(HERE, new OfTopic(topic.name()), topic.name(), InternalTopics.CONSUMER_OFFSETS)
                .map(responses -> {
                    List<LocalUse> found = responses.results();
                    var visible = found.stream()
                            .flatMap(use -> use.groups().stream())
                            .filter(group -> group.isVisibleTo(callerPermissions))
                            .toList();
                    if (!responses.coversAllLeaders(topic)) {
                        return new TopicUse(null, false, null, null, null, null, visible, responses.unresponsive());
                    }
                    Set<Long> producerIds = new HashSet<>();
                    found.forEach(use -> producerIds.addAll(use.producers()));
                    return new TopicUse(
                            found.stream().mapToLong(LocalUse::records).sum(),
                            found.stream().anyMatch(use -> !use.counted() && use.records() > 0),
                            found.stream().mapToLong(LocalUse::endOffsetSum).sum(),
                            found.stream().mapToLong(LocalUse::bytes).sum(),
                            found.stream().mapToDouble(LocalUse::recordsInPerS).sum(),
                            producerIds.size(),
                            visible,
                            responses.unresponsive());
                });
    }

    private Future<List<LocalUse>> here(OfTopic query) {
        TopicRegistration topic = cluster.image().topic(query.topic()).orElseThrow();
        var reading = TopicGroup.local(groups, UnavailablePartitions.NONE, topic.name());
        Rate none = new Rate(topic.name(), Rate.ALL, 0, 0, 0);
        Rate rate = insight.history().rates().topics().getOrDefault(topic.name(), none);
        long endOffsetSum = insight.replicas().of(topic).stream()
                .filter(Replica::serves)
                .mapToLong(Replica::highWatermark)
                .sum();
        return producersOf(topic)
                .compose(ids -> insight.replicas()
                        .leaderRecords()
                        .all(topic)
                        .map(held -> List.of(new LocalUse(
                                held.records(),
                                !held.estimated(),
                                endOffsetSum,
                                held.bytes(),
                                rate.recordsIn(),
                                ids,
                                reading))));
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
