package io.millrace.coordinator.group.event;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The metadata that a streams group member has reported. A member is one stream thread of an application instance.
 * Immutable.
 *
 * @param topologyEpoch the epoch of the topology that it runs
 * @param processId identifies the instance, whose members share a state directory
 * @param endpoint the instance's interactive query endpoint
 * @param tags client tags, such as the zone, across which standby tasks are spread
 */
public record StreamsMemberSpec(
        Optional<String> instanceId,
        Optional<String> rackId,
        ClientIdentity client,
        int rebalanceTimeoutMs,
        int topologyEpoch,
        String processId,
        Optional<Endpoint> endpoint,
        SortedMap<String, String> tags) {
    /** Placeholder metadata for a member that has been only partly replayed from a compacted log. */
    public static final StreamsMemberSpec UNKNOWN = new StreamsMemberSpec(
            Optional.empty(),
            Optional.empty(),
            new ClientIdentity("", ""),
            -1,
            -1,
            "",
            Optional.empty(),
            new TreeMap<>());

    public StreamsMemberSpec {
        tags = new TreeMap<>(tags);
    }

    /** An application-defined address. */
    public record Endpoint(String host, int port) {}

    /** Returns whether changing to {@code next} may change the task assignment. */
    public boolean changesAssignment(StreamsMemberSpec next) {
        return topologyEpoch != next.topologyEpoch
                || !rackId.equals(next.rackId)
                || !processId.equals(next.processId)
                || !tags.equals(next.tags);
    }
}
