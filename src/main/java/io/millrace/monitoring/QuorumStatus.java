package io.millrace.monitoring;

import io.millrace.metadata.ClusterImage;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The registered brokers that this broker is connected to. Without a quorum the metadata cannot change, so it keeps
 * listing dead brokers as active, as leaders and as ISR members. Health reporting must check this first. Immutable.
 *
 * @param connected node IDs in ascending order, including this broker's
 * @param unreachable the other registered node IDs, in ascending order
 */
public record QuorumStatus(List<Integer> connected, List<Integer> unreachable) {
    public QuorumStatus {
        connected = List.copyOf(connected);
        unreachable = List.copyOf(unreachable);
    }

    /** The status of a broker that is connected to the given members. */
    public static QuorumStatus of(ClusterImage image, Set<Integer> members) {
        Map<Boolean, List<Integer>> nodes =
                image.brokers().keySet().stream().sorted().collect(Collectors.partitioningBy(members::contains));
        return new QuorumStatus(nodes.getOrDefault(true, List.of()), nodes.getOrDefault(false, List.of()));
    }

    public boolean isLost() {
        return !unreachable.isEmpty() && connected.size() <= unreachable.size();
    }

    /** Whether a broker is the active controller. There is none without a quorum. */
    public boolean isController(ClusterImage image, int nodeId) {
        return !isLost() && image.controllerId() == nodeId;
    }

    /** Whether a broker reports cluster-wide metrics and sends alerts: the controller does, or else the survivor with the lowest ID. */
    public boolean isReporter(ClusterImage image, int nodeId) {
        return isLost() ? connected.indexOf(nodeId) == 0 : image.controllerId() == nodeId;
    }

    /** Brokers that the metadata lists as active and that this broker is connected to. */
    long activeBrokers(ClusterImage image) {
        return image.brokers().values().stream()
                .filter(broker -> broker.active() && !unreachable.contains(broker.nodeId()))
                .count();
    }

    /** Whether a broker is unreachable while the metadata cannot record that. */
    public boolean isMissing(int nodeId) {
        return isLost() && unreachable.contains(nodeId);
    }

    /** What a lost quorum means and what to do about it. */
    public String message() {
        int nodes = connected.size() + unreachable.size();
        return ("No quorum: writes are rejected. This broker can reach %s of %s brokers and needs %s, so"
                        + " acks=all writes and metadata changes fail. Start or reconnect %s %s.")
                .formatted(
                        connected.size(),
                        nodes,
                        nodes / 2 + 1,
                        unreachable.size() == 1 ? "broker" : "brokers",
                        unreachable.stream().map(String::valueOf).collect(Collectors.joining(", ")));
    }
}
