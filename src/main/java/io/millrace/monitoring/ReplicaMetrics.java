package io.millrace.monitoring;

import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.MetricsSource;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.config.MinInsyncReplicas;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.metadata.delta.TopicDelta;
import io.millrace.metadata.runtime.ImageListener;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.role.FollowerPosition;
import io.vertx.core.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Replica, ISR and controller metrics. Listens to metadata images to count ISR changes. Thread-safe because it uses
 * adders, reads published state, and lends the tally to one scrape at a time.
 */
public final class ReplicaMetrics implements MetricsSource, ImageListener {
    private final ClusterView cluster;
    private final Supplier<QuorumStatus> quorum;
    private final HostedPartitions partitions;
    private final MinInsyncReplicas minInsyncReplicas;
    private final int nodeId;
    private final LongAdder shrinks = new LongAdder();
    private final LongAdder expands = new LongAdder();
    private final LongAdder elections = new LongAdder();
    private final LongAdder uncleanElections = new LongAdder();
    private final AtomicReference<@Nullable ReplicaTally> idleTally = new AtomicReference<>();

    public ReplicaMetrics(
            ClusterView cluster,
            Supplier<QuorumStatus> quorum,
            HostedPartitions partitions,
            MinInsyncReplicas minInsyncReplicas,
            int nodeId) {
        this.cluster = cluster;
        this.quorum = quorum;
        this.partitions = partitions;
        this.minInsyncReplicas = minInsyncReplicas;
        this.nodeId = nodeId;
    }

    @Override
    public Future<Void> onImage(MetadataDelta delta) {
        boolean controller = delta.current().controllerId() == nodeId;
        for (TopicDelta topic : delta.changedTopics()) {
            for (PartitionRegistration now : topic.changedPartitions()) {
                topic.previousPartition(now.partition()).ifPresent(old -> count(old, now, controller));
            }
        }
        return Future.succeededFuture();
    }

    private void count(PartitionRegistration old, PartitionRegistration now, boolean controller) {
        if (now.leader() == nodeId && !now.isr().equals(old.isr())) {
            (now.isr().size() < old.isr().size() ? shrinks : expands).increment();
        }
        if (now.leaderEpoch() != old.leaderEpoch()) {
            elections.increment();
        }
        if (controller && now.hasLeader() && !old.isEligible(now.leader())) {
            uncleanElections.increment();
        }
    }

    @Override
    public void addTo(Exposition out) {
        ClusterImage image = cluster.image();
        QuorumStatus status = quorum.get();
        ReplicaCounts counts = counts(status);
        replicaFamilies(out, counts);
        out.counter("kafka_server_replicamanager_isrshrinks_total", "ISR shrinks of partitions led by this broker")
                .sample(shrinks.sum());
        out.counter("kafka_server_replicamanager_isrexpands_total", "ISR expansions of partitions led by this broker")
                .sample(expands.sum());
        out.counter("kafka_controller_controllerstats_leaderelectionrateandtimems_count", "Leader changes observed")
                .sample(elections.sum());
        out.counter(
                        "kafka_controller_controllerstats_uncleanleaderelections_total",
                        "Unclean leader elections, reported by the controller")
                .sample(uncleanElections.sum());
        out.gauge("kafka_controller_kafkacontroller_activecontrollercount", "1 if this broker is the active controller")
                .sample(status.isController(image, nodeId) ? 1 : 0);
        out.gauge(
                        "millrace_quorum",
                        "1 while this broker is connected to a majority of the brokers; at 0 it rejects writes")
                .sample(status.isLost() ? 0 : 1);
        out.gauge("millrace_unreachable_nodes", "Registered brokers that this broker cannot reach")
                .sample(status.unreachable().size());
        controllerFamilies(out, image, counts, status);
        lag(out);
    }

    /** Reads the image after taking the tally, which therefore never goes back. A concurrent scrape starts a new tally. */
    private ReplicaCounts counts(QuorumStatus status) {
        ReplicaTally tally = idleTally.getAndSet(null);
        int defaultMinIsr = minInsyncReplicas.brokerDefault();
        if (tally == null || !tally.isFor(status, defaultMinIsr)) {
            tally = new ReplicaTally(nodeId, status, defaultMinIsr);
        }
        ReplicaCounts counts = tally.countsOf(cluster.image());
        idleTally.set(tally);
        return counts;
    }

    private static void replicaFamilies(Exposition out, ReplicaCounts counts) {
        String prefix = "kafka_server_replicamanager_";
        out.gauge(prefix + "partitioncount", "Replicas on this broker").sample(counts.replicas());
        out.gauge(prefix + "leadercount", "Partitions led by this broker").sample(counts.leaders());
        out.gauge(prefix + "underreplicatedpartitions", "Under-replicated partitions led by this broker")
                .sample(counts.underReplicated());
        out.gauge(
                        prefix + "underminisrpartitioncount",
                        "Partitions led by this broker whose ISR is smaller than min.insync.replicas")
                .sample(counts.underMinIsr());
        out.gauge(
                        prefix + "atminisrpartitioncount",
                        "Partitions led by this broker whose ISR size equals min.insync.replicas")
                .sample(counts.atMinIsr());
        out.gauge(prefix + "reassigningpartitions", "Partitions led by this broker that are being reassigned")
                .sample(counts.reassigning());
    }

    /** Reported by only one broker, so that a sum across brokers is correct. */
    private void controllerFamilies(Exposition out, ClusterImage image, ReplicaCounts counts, QuorumStatus status) {
        boolean reports = status.isReporter(image, nodeId);
        String prefix = "kafka_controller_kafkacontroller_";
        out.gauge(prefix + "offlinepartitionscount", "Partitions without a leader, reported by the controller")
                .sample(reports ? counts.leaderless() : 0);
        out.gauge(prefix + "preferredreplicaimbalancecount", "Partitions not led by their preferred replica")
                .sample(reports ? counts.notPreferred() : 0);
        out.gauge(prefix + "globaltopiccount", "Topics in the cluster")
                .sample(reports ? image.topicsByName().size() : 0);
        out.gauge(prefix + "globalpartitioncount", "Partitions in the cluster")
                .sample(reports ? counts.partitions() : 0);
        long active = status.activeBrokers(image);
        out.gauge(prefix + "activebrokercount", "Active brokers, which can lead partitions")
                .sample(reports ? active : 0);
        out.gauge(prefix + "fencedbrokercount", "Fenced brokers, which cannot lead partitions")
                .sample(reports ? image.brokers().size() - active : 0);
        out.gauge("millrace_demoted_brokers", "Brokers that are demoted because they delayed writes")
                .sample(image.demotedBroker().isPresent() ? 1 : 0);
        out.gauge("millrace_metadata_version", "Version of the metadata image that this broker has applied")
                .sample(image.version());
    }

    private void lag(Exposition out) {
        long most = 0;
        long following = 0;
        long offline = 0;
        for (HostedPartition partition : partitions.all()) {
            FollowerPosition position = partition.followerPosition();
            if (position.following()) {
                following++;
                most = Math.max(
                        most,
                        position.highWatermark() - partition.log().logEnd().offset());
            } else if (partition.snapshot().clientError().isPresent()) {
                offline++;
            }
        }
        out.gauge(
                        "kafka_server_replicafetchermanager_maxlag",
                        "Maximum lag of a follower replica on this broker, in records")
                .sample(most, "clientId", "Replica");
        out.gauge("millrace_replicas_following", "Follower replicas on this broker")
                .sample(following);
        out.gauge("kafka_server_replicamanager_offlinereplicacount", "Offline replicas on this broker")
                .sample(offline);
    }
}
