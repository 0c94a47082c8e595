package io.millrace.http.group;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.common.InternalGroups;
import io.millrace.coordinator.group.command.Rebalance;
import io.millrace.coordinator.group.command.ViewGroups.GroupView;
import io.millrace.coordinator.group.command.ViewGroups.MemberView;
import io.millrace.coordinator.group.monitor.GroupLag;
import io.millrace.coordinator.group.monitor.HealthMessages;
import io.millrace.coordinator.group.monitor.LogView;
import io.millrace.coordinator.group.monitor.PartitionLag;
import io.millrace.http.json.Doc;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The lag, health and members of a group. Times are in milliseconds, and unknown values are null. */
public record GroupStatus(
        String group,

        @Doc("Whether the broker keeps its own state in the group, which clients cannot change")
        boolean internal,

        String state,
        String type,
        @JsonUnwrapped GroupHealth verdict,

        @Doc("Explanation of the health, and what to do") String healthMessage,

        @Nullable Long lag,

        @Doc("Age of the oldest unconsumed record") @Nullable
        Long lagMs,

        @Nullable Long sinceCommitMs,

        @Doc("Milliseconds since the last heartbeat") @Nullable
        Long heartbeatAgeMs,

        long rebalanceCount,

        @Doc("Failure that caused the latest rebalance, if it was unplanned") @Nullable
        String lastFailureReason,

        List<Member> members,
        List<Partition> partitions) {

    /** A member of the group. */
    public record Member(
            String member,
            @Nullable String instance,
            String client,
            String host,

            @Doc("Whether a rebalance is waiting for this member to rejoin")
            boolean blocksRebalance,

            @Doc("Milliseconds since the last heartbeat") @Nullable
            Long heartbeatAgeMs) {

        static Member of(MemberView member, long nowMs) {
            return new Member(
                    member.memberId(),
                    member.instanceId().orElse(null),
                    member.client().clientId(),
                    member.client().clientHost(),
                    member.blocksRebalance(),
                    member.lastSeenMs()
                            .map(seenMs -> Math.max(0, nowMs - seenMs))
                            .orElse(null));
        }
    }

    /** The group's progress in one partition. */
    public record Partition(
            String topic,
            int partition,
            @JsonUnwrapped GroupHealth verdict,

            @Doc("Committed offset, or the start offset of a share group") @Nullable
            Long committed,

            @Doc("Offset of the first unconsumed record. A stalled consumer is stuck on it or on a later one") @Nullable
            Long nextOffset,

            @Nullable Long logStart,
            @Nullable Long lastStable,
            @Nullable Long end,
            @Nullable Long lag,

            @Doc("Whether the whole log counts as lag, because it is not known where the consumer started")
            boolean lagIsUpperBound,

            @Nullable Long lagMs,

            @Doc("Records that wait for a transaction to end")
            long unstable,

            @Doc("Records that retention deleted before they were consumed")
            long lost,

            @Doc(
                    "Retained records that a consumer with auto.offset.reset=latest would skip, because its offset is out of range")
            long wouldSkip,

            @Nullable Long sinceCommitMs,

            @Doc("ID of the assigned member, or of one of them in a share group") @Nullable
            String owner) {

        static Partition of(PartitionLag lag) {
            return new Partition(
                    lag.partition().topic(),
                    lag.partition().partition(),
                    GroupHealth.of(lag.health()),
                    lag.committed().orElse(null),
                    lag.nextOffset().orElse(null),
                    lag.log().map(LogView::logStartOffset).orElse(null),
                    lag.log().map(LogView::lastStableOffset).orElse(null),
                    lag.log().map(LogView::highWatermark).orElse(null),
                    lag.lag().orElse(null),
                    lag.isLagAssumed(),
                    lag.lagMs().orElse(null),
                    lag.unstable(),
                    lag.lost(),
                    lag.wouldSkip(),
                    lag.sinceCommitMs().orElse(null),
                    lag.ownerId().orElse(null));
        }
    }

    static GroupStatus of(GroupLag lag) {
        GroupView view = lag.view();
        return new GroupStatus(
                view.groupId(),
                InternalGroups.contains(view.groupId()),
                view.state(),
                view.type(),
                GroupHealth.of(lag.health()),
                HealthMessages.explain(lag),
                lag.isLagKnown() ? lag.lag() : null,
                lag.isLagKnown() ? lag.lagMs() : null,
                lag.sinceCommitMs().orElse(null),
                lag.sinceLastSeenMs().orElse(null),
                view.rebalanceCount(),
                view.rebalances().stream()
                        .reduce((earlier, later) -> later)
                        .flatMap(Rebalance::failureReason)
                        .orElse(null),
                view.members().stream()
                        .map(member -> Member.of(member, lag.checkedMs()))
                        .toList(),
                lag.partitions().stream().map(Partition::of).toList());
    }
}
