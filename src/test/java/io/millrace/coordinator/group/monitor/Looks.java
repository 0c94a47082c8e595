package io.millrace.coordinator.group.monitor;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.command.Rebalance;
import io.millrace.coordinator.group.command.ViewGroups.GroupView;
import io.millrace.coordinator.group.command.ViewGroups.MemberView;
import io.millrace.coordinator.group.command.ViewGroups.PartitionView;
import io.millrace.coordinator.group.event.ClientIdentity;
import io.millrace.coordinator.group.event.CommittedOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Looks at a group with one partition, made by hand. */
final class Looks {
    static final TopicPartition PARTITION = new TopicPartition("orders", 0);

    private Looks() {}

    static PartitionView position(long committed, boolean owned) {
        return new PartitionView(
                new TopicId(7, 1),
                PARTITION,
                Optional.of(new CommittedOffset(new TopicId(7, 1), committed, -1, "", 0, Optional.empty())),
                owned ? Optional.of("m-1") : Optional.empty());
    }

    /** A group that has consumed up to {@code committed} of a log that ends at {@code end}. */
    static GroupLag look(String groupId, long committed, long end, boolean owned, int lossesInHour, long nowMs) {
        List<Rebalance> rebalances = new ArrayList<>();
        for (int i = 0; i < lossesInHour; i++) {
            rebalances.add(
                    new Rebalance(i, List.of("m-2 was lost"), Optional.of("m-2 was lost"), nowMs - 1_000, 10, 1));
        }
        MemberView member =
                new MemberView("m-1", Optional.empty(), new ClientIdentity("app", "/127.0.0.1"), Optional.of(nowMs));
        PartitionView position = position(committed, owned);
        GroupView view = new GroupView(
                groupId, "Stable", "Classic", "consumer", List.of(member), List.of(position), lossesInHour, rebalances);
        Optional<LogView.FirstUnconsumed> unread = committed < end
                ? Optional.of(new LogView.FirstUnconsumed(nowMs - 1, Optional.empty(), Optional.empty()))
                : Optional.empty();
        return GroupLag.of(view, Map.of(position, new LogView(0, end, end, unread)), nowMs);
    }

    /** A group that stands still until its member joins again. */
    static GroupLag waiting(long nowMs) {
        GroupLag look = look("app", 0, 10, true, 0, nowMs);
        GroupView view = look.view();
        MemberView slow = new MemberView(
                "m-1", Optional.empty(), new ClientIdentity("slow", "/127.0.0.1"), Optional.of(nowMs), true);
        GroupView gathering = new GroupView(
                view.groupId(),
                "PreparingRebalance",
                view.type(),
                view.protocolType(),
                List.of(slow),
                view.partitions(),
                0,
                List.of());
        LogView log = new LogView(0, 10, 10, Optional.empty());
        return GroupLag.of(gathering, Map.of(view.partitions().get(0), log), nowMs);
    }

    /** A group whose only member is the owner of the partition. */
    static GroupLag ownedBy(String memberId, long committed, long end, long nowMs) {
        GroupLag look = look("app", committed, end, true, 0, nowMs);
        GroupView view = look.view();
        PartitionView position = new PartitionView(
                new TopicId(7, 1), PARTITION, position(committed, true).committed(), Optional.of(memberId));
        MemberView member =
                new MemberView(memberId, Optional.empty(), new ClientIdentity("app", "/127.0.0.1"), Optional.of(nowMs));
        GroupView owned = new GroupView(
                view.groupId(),
                view.state(),
                view.type(),
                view.protocolType(),
                List.of(member),
                List.of(position),
                0,
                List.of());
        LogView log = new LogView(
                0, end, end, Optional.of(new LogView.FirstUnconsumed(nowMs - 1, Optional.empty(), Optional.empty())));
        return GroupLag.of(owned, Map.of(position, log), nowMs);
    }

    /** A group whose members came together once and that has been at work since. */
    record Beginning(long beganMs) {
        GroupLag look(String groupId, long lag, long nowMs) {
            GroupLag look = Looks.look(groupId, 100_000 - lag, 100_000, true, 0, nowMs);
            GroupView view = look.view();
            Rebalance first = new Rebalance(1, List.of("member m-1 joined"), Optional.empty(), beganMs, 3_000, 1);
            GroupView begun = new GroupView(
                    view.groupId(),
                    view.state(),
                    view.type(),
                    view.protocolType(),
                    view.members(),
                    view.partitions(),
                    1,
                    List.of(first));
            return new GroupLag(begun, look.partitions(), nowMs);
        }
    }

    /** A group without members that last committed at {@code committedMs}. */
    static GroupLag abandoned(String groupId, long lag, long committedMs, long nowMs) {
        CommittedOffset committed = new CommittedOffset(new TopicId(7, 1), 0, -1, "", committedMs, Optional.empty());
        PartitionView position =
                new PartitionView(new TopicId(7, 1), PARTITION, Optional.of(committed), Optional.empty());
        GroupView view =
                new GroupView(groupId, "Empty", "Classic", "consumer", List.of(), List.of(position), 0, List.of());
        LogView log = new LogView(
                0, lag, lag, Optional.of(new LogView.FirstUnconsumed(nowMs - 1, Optional.empty(), Optional.empty())));
        return GroupLag.of(view, Map.of(position, log), nowMs);
    }
}
