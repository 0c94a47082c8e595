package io.millrace.http.admin;

import io.millrace.http.json.Doc;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.controller.placement.Cordons;
import io.millrace.monitoring.QuorumStatus;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The cluster's composition and health, as one broker sees it. Without a quorum, unknown counts are null. Immutable. */
public record ClusterOverview(
        String clusterId,
        long metadataVersion,
        int controller,
        Quorum quorum,
        @Doc("ID of the broker that handled the request") int answeredBy,
        Counts counts,
        List<Broker> brokers) {
    private static final int NO_CONTROLLER = -1;

    /** The state of a broker that this one is not connected to, and that the metadata does not list as fenced. */
    private static final String UNREACHABLE = "UNREACHABLE";

    public record Quorum(
            boolean available,
            List<Integer> connected,
            List<Integer> unreachable,
            @Nullable String message) {}

    public record Counts(
            int topics,
            long partitions,
            @Nullable Long underReplicated,
            @Nullable Long leaderless,
            long reassigning) {}

    public record Broker(
            int id,
            String state,
            boolean draining,
            boolean cordoned,

            @Doc("Why the broker is demoted; null if it is not") @Nullable
            String demotion,

            @Nullable String rack,
            long brokerEpoch,
            boolean controller,

            @Doc("Number of partitions that the broker leads") @Nullable
            Long leaderCount,

            long replicas,
            List<Listener> endpoints) {}

    public record Listener(String listener, String host, int port) {}

    static ClusterOverview of(ClusterImage image, QuorumStatus status, int nodeId) {
        boolean lost = status.isLost();
        Counts counts = new Counts(
                image.topicsByName().size(),
                count(image, partition -> true),
                lost ? null : count(image, PartitionState::isUnderReplicated),
                lost ? null : count(image, partition -> !partition.hasLeader()),
                count(image, PartitionRegistration::reassigning));
        return new ClusterOverview(
                image.clusterId(),
                image.version(),
                lost ? NO_CONTROLLER : image.controllerId(),
                new Quorum(!lost, status.connected(), status.unreachable(), lost ? status.message() : null),
                nodeId,
                counts,
                image.brokers().values().stream()
                        .sorted(Comparator.comparingInt(BrokerRegistration::nodeId))
                        .map(broker -> describe(image, broker, status))
                        .toList());
    }

    private static Broker describe(ClusterImage image, BrokerRegistration broker, QuorumStatus status) {
        int id = broker.nodeId();
        boolean unreachable = broker.state() != BrokerRegistration.State.FENCED
                && status.unreachable().contains(id);
        BrokerRegistration.State state = broker.starting() ? BrokerRegistration.State.STARTING : broker.state();
        return new Broker(
                id,
                unreachable ? UNREACHABLE : state.name(),
                broker.draining(),
                Cordons.isCordoned(image, id),
                broker.demotionMessage().orElse(null),
                broker.rack().orElse(null),
                broker.brokerEpoch(),
                status.isController(image, id),
                status.isLost() ? null : count(image, partition -> partition.leader() == id),
                count(image, partition -> partition.replicas().contains(id)),
                broker.endpoints().stream()
                        .map(endpoint -> new Listener(endpoint.listener(), endpoint.host(), endpoint.port()))
                        .toList());
    }

    private static long count(ClusterImage image, Predicate<PartitionRegistration> filter) {
        return image.topicsByName().values().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(filter)
                .count();
    }
}
