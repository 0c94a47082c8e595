package io.millrace.server;

import io.millrace.cluster.isrmap.IsrMap;
import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.HttpLatencies;
import io.millrace.common.metrics.Latency;
import io.millrace.common.metrics.LatencyHistogram;
import io.millrace.common.metrics.MetricsSource;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.BrokerFeature;
import io.millrace.feature.BrokerResources.ClusterResources;
import io.millrace.feature.BrokerServices;
import io.millrace.kafka.net.KafkaEndpoint;
import io.millrace.log.directory.LogManager;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.config.MinInsyncReplicas;
import io.millrace.monitoring.BrokerDiagnostics;
import io.millrace.monitoring.FlushMetrics;
import io.millrace.monitoring.GroupHealthMetrics;
import io.millrace.monitoring.GroupMetrics;
import io.millrace.monitoring.KeyRanking;
import io.millrace.monitoring.LocalReplicas;
import io.millrace.monitoring.LogTimes;
import io.millrace.monitoring.NodeHistory;
import io.millrace.monitoring.NodeTotals;
import io.millrace.monitoring.PartitionInstances;
import io.millrace.monitoring.PartitionMetrics;
import io.millrace.monitoring.PartitionQueueMetrics;
import io.millrace.monitoring.ProcessMetrics;
import io.millrace.monitoring.QuorumStatus;
import io.millrace.monitoring.ReplicaMetrics;
import io.millrace.monitoring.RequestMetrics;
import io.millrace.monitoring.TrafficMetrics;
import io.millrace.monitoring.UnavailablePartitions;
import io.millrace.monitoring.clients.TopicActivity;
import io.millrace.monitoring.prometheus.EventLoopLag;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.hosting.PartitionVerticles;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.server.bootstrap.EventLoops;
import java.util.ArrayList;
import java.util.List;

/** Wires the metrics of a broker. Used only during broker startup. */
final class MetricsWiring {
    private final BrokerContext broker;
    private final MetadataWiring metadata;
    private final ClusterView cluster;
    private final HostedPartitions directory;
    private final BlockingPool coldReads;
    private final PartitionVerticles partitions;
    private final MinInsyncReplicas minInsyncReplicas;
    private final ReplicaMetrics replicas;
    private final LatencyHistogram.Factory histograms;
    private final List<MetricsSource> optionalSources = new ArrayList<>();
    private Latency followerFetches = new Latency();

    MetricsWiring(
            BrokerContext broker,
            MetadataWiring metadata,
            PartitionWiring partitions,
            LatencyHistogram.Factory histograms) {
        this.broker = broker;
        this.metadata = metadata;
        this.cluster = metadata.controller();
        this.directory = partitions.openPartitions().directory();
        this.coldReads = partitions.openPartitions().coldReads();
        this.partitions = partitions.owners();
        this.minInsyncReplicas = new MinInsyncReplicas(broker.config(), cluster);
        this.replicas = new ReplicaMetrics(cluster, this::quorum, directory, minInsyncReplicas, broker.nodeId());
        this.histograms = histograms;
        FlushMetrics.exportLatency(this.partitions.flushes(), histograms);
    }

    private QuorumStatus quorum() {
        ClusterImage image = cluster.image();
        return QuorumStatus.of(
                image,
                broker.resources()
                        .cluster()
                        .map(ClusterResources::membership)
                        .map(reachable -> reachable.members().keySet())
                        .orElse(image.brokers().keySet()));
    }

    /** Adds the metrics of a component that starts later, or that not every broker has. */
    void add(MetricsSource source) {
        optionalSources.add(source);
    }

    void setFollowerFetches(Latency latency) {
        followerFetches = latency;
    }

    /** Counts ISR changes, starting with the first image. */
    void subscribe() {
        metadata.subscribe(replicas);
    }

    /** Records the latency histograms of Kafka requests. Call before clients are accepted. */
    void timeRequests(KafkaEndpoint endpoint) {
        RequestMetrics.exportLatency(endpoint.requests(), histograms);
    }

    List<MetricsSource> sources(
            KafkaEndpoint endpoint,
            BrokerServices services,
            BrokerDiagnostics diagnostics,
            List<BrokerFeature> features) {
        LogManager logs = broker.resources().logs();
        EventLoopLag lag = new EventLoopLag(broker.clock());
        lag.startProbes(broker.vertx(), EventLoops.count(broker.config()));
        int series = broker.config().http().metricsPartitions();
        List<MetricsSource> sources = new ArrayList<>(List.of(
                new GroupMetrics(
                        services.groupDiagnostics(),
                        () -> UnavailablePartitions.of(cluster.image(), quorum()),
                        series * 20,
                        series * 20),
                new GroupHealthMetrics(
                        services.groupDiagnostics(),
                        () -> UnavailablePartitions.of(cluster.image(), quorum()),
                        series * 20,
                        series * 20),
                new PartitionQueueMetrics(diagnostics.instances()),
                new TrafficMetrics(directory, series),
                replicas,
                new PartitionMetrics(
                        cluster, this::quorum, directory, minInsyncReplicas::applyAsInt, broker.nodeId(), series * 20),
                new FlushMetrics(partitions.flushes()),
                new RequestMetrics(
                        endpoint.requests(), followerFetches, endpoint::connectionCount, endpoint::requestBytes),
                KafkaListenerWiring.memoryMetrics(endpoint),
                out -> offlineDirectories(out, logs),
                logs.backgroundBudget(),
                services.clients(),
                services.disks(),
                services.auditLog(),
                new ProcessMetrics(),
                lag));
        broker.resources()
                .cluster()
                .ifPresent(part -> sources.add(out -> out.gauge(
                                "millrace_failure_detection_timeout_seconds",
                                "How long another broker may be silent before this one suspects it")
                        .sample(part.membership().failureTimeoutMs() / 1e3)));
        sources.addAll(optionalSources);
        features.forEach(feature -> sources.addAll(feature.metrics()));
        return sources;
    }

    private static void offlineDirectories(Exposition out, LogManager logs) {
        out.gauge("kafka_log_logmanager_offlinelogdirectorycount", "Number of offline log directories")
                .sample(logs.directories().stream()
                        .filter(directory -> directory.offlineReason().isPresent())
                        .count());
    }

    /** Creates the monitoring view of this broker and starts recording its history. */
    BrokerDiagnostics startDiagnostics(KafkaEndpoint endpoint, HttpLatencies http, IsrMap isrMap) {
        NodeHistory history = new NodeHistory(
                broker.clock(),
                directory,
                broker.resources().logs(),
                coldReads,
                endpoint.requests(),
                http,
                partitions.flushes(),
                new TopicActivity(
                        broker.config().primaryLogDir(),
                        topic -> cluster.image().topic(topic).isPresent(),
                        broker.clock()));
        Runnable end = history.start(broker.vertx());
        broker.steps().done("the metrics history", end::run);
        return new BrokerDiagnostics(
                new NodeTotals(directory, endpoint.requests(), http, partitions.flushes()),
                history,
                new LocalReplicas(directory, coldReads),
                new LogTimes(directory, coldReads),
                new KeyRanking(directory, coldReads),
                new PartitionInstances(partitions),
                this::quorum,
                isrMap,
                endpoint.clients());
    }
}
