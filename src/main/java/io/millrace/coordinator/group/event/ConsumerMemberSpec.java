package io.millrace.coordinator.group.event;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The metadata that a consumer group member has reported. Immutable.
 *
 * @param topicNames sorted; empty if it subscribes only by regular expression
 * @param topicRegex empty if it subscribes only by name
 * @param classic present while the member uses the classic protocol
 */
public record ConsumerMemberSpec(
        Optional<String> instanceId,
        Optional<String> rackId,
        ClientIdentity client,
        List<String> topicNames,
        Optional<String> topicRegex,
        int rebalanceTimeoutMs,
        Optional<String> serverAssignor,
        Optional<ClassicMemberMetadata> classic) {
    public ConsumerMemberSpec {
        topicNames = List.copyOf(isSortedSet(topicNames) ? topicNames : new TreeSet<>(topicNames));
        topicRegex = topicRegex.filter(regex -> !regex.isEmpty());
    }

    /** Returns whether changing to {@code next} may change the target assignment. */
    public boolean changesAssignment(ConsumerMemberSpec next) {
        return !topicNames.equals(next.topicNames)
                || !topicRegex.equals(next.topicRegex)
                || !rackId.equals(next.rackId)
                || !serverAssignor.equals(next.serverAssignor);
    }

    /** Every heartbeat creates a spec, normally from the already sorted names of the previous one. */
    private static boolean isSortedSet(List<String> names) {
        for (int index = 1; index < names.size(); index++) {
            if (names.get(index - 1).compareTo(names.get(index)) >= 0) {
                return false;
            }
        }
        return true;
    }
}
