package io.millrace.http.group;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.common.collection.TopN;
import io.millrace.coordinator.group.monitor.GroupSummary;
import io.millrace.coordinator.group.service.GroupDiagnostics;
import io.millrace.http.CallerPermissions;
import io.millrace.http.cluster.BrokerCall;
import io.millrace.http.cluster.BrokerCall.OfTopic;
import io.millrace.monitoring.UnavailablePartitions;
import io.millrace.security.access.ResourceKind;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A group's lag and health in one topic, as of its latest check. */
public record TopicGroup(
        String groupId,
        String state,
        String type,
        int members,
        @Nullable Long lag,
        @Nullable Long lagMs,
        @JsonUnwrapped GroupHealth verdict) {
    /** Returns the groups in a topic that the called broker coordinates. */
    public static final BrokerCall<OfTopic, List<TopicGroup>> LOCAL =
            BrokerCall.ofList("topic-groups", OfTopic.class, TopicGroup.class).inPath("topic");

    private static final int MAX_PER_BROKER = 10_000;

    /** Returns the groups in a topic that this broker coordinates, up to a limit, starting with those that have the most members. */
    public static List<TopicGroup> local(
            GroupDiagnostics diagnostics, UnavailablePartitions unavailable, String topic) {
        Stream<GroupSummary> all = diagnostics.summaries().values().stream()
                .filter(group -> group.topic(topic).isPresent());
        return TopN.of(
                        all,
                        MAX_PER_BROKER,
                        Comparator.comparingInt(GroupSummary::members)
                                .reversed()
                                .thenComparing(GroupSummary::groupId))
                .stream()
                .map(group -> of(group, unavailable, topic::equals))
                .toList();
    }

    private static TopicGroup of(GroupSummary group, UnavailablePartitions unavailable, Predicate<String> topic) {
        boolean unknown = unavailable.affectsLag(group, topic);
        return new TopicGroup(
                group.groupId(),
                group.state(),
                group.type(),
                group.members(),
                unknown ? null : group.lag(topic),
                unknown ? null : group.lagMs(topic),
                GroupHealth.of(unavailable.healthOf(group, topic)));
    }

    public boolean isVisibleTo(CallerPermissions permissions) {
        return permissions.canSee(ResourceKind.GROUP, groupId);
    }
}
