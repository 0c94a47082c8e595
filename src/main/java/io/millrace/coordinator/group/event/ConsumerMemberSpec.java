package io.millrace.coordinator.group.event;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * What a member of a consumer group has said about itself. Immutable.
 *
 * @param topicNames sorted; empty when it subscribes by regular expression only
 * @param topicRegex empty when it subscribes by name only
 * @param classic given while the member speaks the classic protocol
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

    /** Whether the target assignment may be another because of the change from this to that. */
    public boolean changesAssignment(ConsumerMemberSpec next) {
        return !topicNames.equals(next.topicNames)
                || !topicRegex.equals(next.topicRegex)
                || !rackId.equals(next.rackId)
                || !serverAssignor.equals(next.serverAssignor);
    }

    /** Every heartbeat makes a spec, normally from the names of the previous one. */
    private static boolean isSortedSet(List<String> names) {
        for (int index = 1; index < names.size(); index++) {
            if (names.get(index - 1).compareTo(names.get(index)) >= 0) {
                return false;
            }
        }
        return true;
    }
}
