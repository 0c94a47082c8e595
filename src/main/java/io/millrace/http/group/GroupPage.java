package io.millrace.http.group;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.common.InternalGroups;
import io.millrace.coordinator.group.command.ListGroups.ListedGroup;
import io.millrace.coordinator.group.monitor.GroupSummary;
import io.millrace.coordinator.group.monitor.Health;
import io.millrace.http.Page;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.json.Doc;
import io.millrace.monitoring.UnavailablePartitions;
import io.vertx.core.json.JsonArray;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One page of the groups of a cluster. */
public record GroupPage(
        @JsonUnwrapped Page.Position position,
        List<Row> groups,

        @Doc(ScatterGather.UNRESPONSIVE) List<Integer> unresponsiveBrokers) {

    /** One group. The numbers are null until the group's first check, and the lag also while it is unknown. */
    public record Row(
            String groupId,

            @Doc("Whether the broker keeps its own state in the group, which clients cannot change")
            boolean internal,

            String state,
            String type,
            String protocolType,
            @Nullable Long members,
            @Nullable Long lag,

            @Doc("Age of the oldest unconsumed record") @Nullable
            Long lagMs,

            @JsonUnwrapped GroupHealth verdict) {

        static Row of(
                ListedGroup group,
                @Nullable GroupSummary summary,
                UnavailablePartitions unavailable,
                Predicate<String> topics) {
            if (summary == null) {
                return new Row(
                        group.groupId(),
                        InternalGroups.contains(group.groupId()),
                        group.state(),
                        group.type(),
                        group.protocolType(),
                        null,
                        null,
                        null,
                        GroupHealth.of(Health.UNKNOWN));
            }
            boolean unknown = unavailable.affectsLag(summary, topics);
            return new Row(
                    group.groupId(),
                    InternalGroups.contains(group.groupId()),
                    group.state(),
                    group.type(),
                    group.protocolType(),
                    (long) summary.members(),
                    unknown ? null : summary.lag(topics),
                    unknown ? null : summary.lagMs(topics),
                    GroupHealth.of(unavailable.healthOf(summary, topics)));
        }

        /** Reads the compact form that brokers exchange. */
        static Row fromArray(JsonArray row) {
            GroupHealth verdict = new GroupHealth(row.getString(7), row.getLong(8), row.getLong(9));
            return new Row(
                    row.getString(0),
                    InternalGroups.contains(row.getString(0)),
                    row.getString(1),
                    row.getString(2),
                    row.getString(3),
                    row.getLong(4),
                    row.getLong(5),
                    row.getLong(6),
                    verdict);
        }

        JsonArray toArray() {
            return new JsonArray()
                    .add(groupId)
                    .add(state)
                    .add(type)
                    .add(protocolType)
                    .add(members)
                    .add(lag)
                    .add(lagMs)
                    .add(verdict.health())
                    .add(verdict.catchUpMs())
                    .add(verdict.lossInMs());
        }
    }
}
