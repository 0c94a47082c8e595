package io.millrace.partition.disk;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.config.EffectiveConfigs;
import io.millrace.metadata.controller.SoftDeleteDecisions;
import io.millrace.metadata.controller.SoftDeleteDecisions.Restorable;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.metadata.delta.TopicDelta;
import io.millrace.metadata.service.RetentionCapacity;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports what the disks of a topic's brokers mean for its deletion and its size limit. A broker that does not respond counts as having
 * enough space. Immutable.
 */
public record TopicSpace(
        int nodeId,
        Supplier<BrokerConfig> config,
        ClusterView cluster,
        HostedPartitions partitions,
        DiskSpaceMonitor monitor,
        DiskSpaceReclaimer reclaimer,
        BlockingPool workers,
        PeerCalls peers) {
    private static final Logger log = LoggerFactory.getLogger(TopicSpace.class);
    private static final PeerRequest<TopicId, Report> KIND = new PeerRequest<>("topic-space") {};
    private static final long TIMEOUT_MS = 2_000;
    private static final long INTERVAL_MS = 1_000;

    private record Report(int nodeId, long availableBytes, boolean wouldPurge) {}

    public Future<Void> serve() {
        return peers.serve(
                KIND,
                id -> workers.run(() -> {
                    Optional<TopicRegistration> topic = cluster.image().topic(id);
                    return Outcome.done(new Report(
                            nodeId, availableBytes(id), topic.isPresent() && reclaimer.wouldPurge(topic.get())));
                }));
    }

    /** Starts to log the warnings for this broker, because Kafka's admin responses cannot carry them. Returns an action that stops that. */
    public Runnable logWarnings(Vertx vertx) {
        AtomicReference<ClusterImage> last = new AtomicReference<>(cluster.image());
        long timer = vertx.setPeriodic(INTERVAL_MS, tick -> {
            ClusterImage image = cluster.image();
            for (TopicDelta topic :
                    MetadataDelta.between(last.getAndSet(image), image).changedTopics()) {
                if (changesSize(
                        topic.previous().map(TopicRegistration::overrides).orElse(Map.of()), topic.current())) {
                    warning(
                                    topic.current(),
                                    nodeId,
                                    availableBytes(topic.current().id()))
                            .ifPresent(log::warn);
                }
            }
        });
        return () -> vertx.cancelTimer(timer);
    }

    /** Returns what remains of a topic that is deleted now: nothing local, if a broker needs the space at once. */
    public Future<Optional<Restorable>> restorable(TopicRegistration topic, Optional<Restorable> withEnoughSpace) {
        if (withEnoughSpace.filter(kept -> !kept.remoteOnly()).isEmpty()) {
            return Future.succeededFuture(withEnoughSpace);
        }
        boolean remote = SoftDeleteDecisions.hasRemoteRecords(cluster.image(), topic);
        return ask(topic)
                .map(reports -> reports.stream().noneMatch(Report::wouldPurge)
                        ? withEnoughSpace
                        : withEnoughSpace.filter(kept -> remote).map(kept -> new Restorable(kept.durationMs(), true)));
    }

    /** Returns a warning if a topic's new configs set a size limit that one of its brokers cannot honor. */
    public Future<Optional<String>> retentionWarning(Map<String, String> overridesBefore, TopicRegistration topic) {
        if (!changesSize(overridesBefore, topic)) {
            return Future.succeededFuture(Optional.empty());
        }
        return ask(topic)
                .map(reports -> reports.stream()
                        .flatMap(report -> warning(topic, report.nodeId(), report.availableBytes()).stream())
                        .findFirst());
    }

    private boolean changesSize(Map<String, String> before, TopicRegistration topic) {
        return RetentionCapacity.KEYS.stream()
                        .anyMatch(key -> !Objects.equals(
                                before.get(key), topic.overrides().get(key)))
                && RetentionCapacity.isLimited(configOf(topic));
    }

    private Optional<String> warning(TopicRegistration topic, int broker, long availableBytes) {
        long replicas = topic.partitions().stream()
                .filter(partition -> partition.replicas().contains(broker))
                .count();
        return RetentionCapacity.warning(topic.name(), configOf(topic), broker, replicas, availableBytes);
    }

    private TopicConfig configOf(TopicRegistration topic) {
        return EffectiveConfigs.ofTopic(config.get(), topic);
    }

    private long availableBytes(TopicId topic) {
        return monitor.writableBytes()
                + partitions.ofTopic(topic).stream()
                        .mapToLong(hosted -> hosted.log().sizeBytes())
                        .sum();
    }

    private Future<List<Report>> ask(TopicRegistration topic) {
        List<Integer> brokers = topic.replicaBrokers();
        List<Integer> reachable = cluster.image().reachableNodeIds().stream()
                .filter(brokers::contains)
                .toList();
        return peers.callEach(reachable, KIND, topic.id(), TIMEOUT_MS).map(reports -> List.copyOf(reports.values()));
    }
}
