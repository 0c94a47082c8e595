package io.millrace.coordinator.group.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.coordinator.group.monitor.GroupAlert.Kind;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MonitoredGroupsTest {

    private static final long STEP_MS = 5_000;
    private static final int MAX_WEIGHT = 3_300;

    private final MonitoredGroups monitored =
            new MonitoredGroups(AlertRules.DEFAULTS, MAX_WEIGHT, (group, rebalance) -> {});
    private long nowMs = 10_000_000;

    private GroupAlerts.Changes round(Supplier<Stream<GroupLag>> looks) {
        nowMs += STEP_MS;
        monitored.beginRound(nowMs);
        looks.get().forEach(look -> monitored.observe(0, look, true));
        return monitored.endRound();
    }

    private GroupAlerts.Changes consume(long committed, long end) {
        return round(() -> Stream.of(Looks.look("app", committed, end, true, 0, nowMs)));
    }

    private Stream<GroupLag> crowd(long committedMs) {
        return IntStream.range(0, 2_000)
                .mapToObj(number -> Looks.abandoned("old-" + number, 50_000, committedMs + number, nowMs));
    }

    @Test
    void raisesAnAlertWhenAGroupWithLagDoesNotCommitForMinutes() {
        for (long stalledMs = 0; stalledMs < AlertRules.DEFAULTS.stalledMs(); stalledMs += STEP_MS) {
            assertThat(consume(7, 12).active()).isEmpty();
        }

        GroupAlerts.Changes changes = consume(7, 12);

        assertThat(changes.raised()).singleElement().satisfies(alert -> {
            assertThat(alert.kind()).isEqualTo(Kind.STANDSTILL);
            assertThat(alert.message()).contains("Group app is stalled", "5 records", "group.alert.stalled.ms");
        });
        consume(8, 12);
        nowMs += AlertRules.DEFAULTS.clearAfterMs();
        assertThat(consume(9, 12).active()).isEmpty();
    }

    @Test
    void aSlowGroupAndAnIdleGroupAreNotStalled() {
        for (int round = 0; round < 200; round++) {
            assertThat(consume(round / 17, 100).active()).isEmpty();
        }
        for (int round = 0; round < 200; round++) {
            assertThat(consume(100, 100).active()).isEmpty();
        }
        assertThat(consume(100, 101).active()).isEmpty();
    }

    @Test
    void abandonedGroupsAllHaveASummaryButFewHaveAlerts() {
        round(() -> crowd(0));
        nowMs += AlertRules.DEFAULTS.ownerlessMs();

        GroupAlerts.Changes changes = round(() -> crowd(0));

        assertThat(changes.raised().stream().collect(Collectors.groupingBy(GroupAlert::kind)))
                .containsOnlyKeys(Kind.LAG, Kind.NO_OWNER)
                .allSatisfy((kind, raised) -> assertThat(raised).hasSize(GroupAlerts.MAX_OF_ABANDONED_GROUPS));
        assertThat(changes.cleared()).isEmpty();
        assertThat(monitored.summaries().values()).hasSize(2_000).allMatch(group -> group.lag(topic -> true) == 50_000);
        assertThat(monitored.summaries().values())
                .filteredOn(group -> !group.partitions().isEmpty())
                .hasSize(MAX_WEIGHT / 11);
    }

    @Test
    void aGroupThatLosesItsMembersRaisesItsAlertAmongAbandonedGroups() {
        round(() -> crowd(0));
        nowMs += AlertRules.DEFAULTS.ownerlessMs();
        round(() -> crowd(0));
        consume(0, 5);

        round(() -> Stream.concat(Stream.of(Looks.abandoned("app", 5, 0, nowMs)), crowd(0)));
        nowMs += AlertRules.DEFAULTS.ownerlessMs();
        GroupAlerts.Changes changes = round(() -> Stream.of(Looks.abandoned("app", 5, 0, nowMs)));

        assertThat(changes.raised()).singleElement().satisfies(alert -> {
            assertThat(alert.kind()).isEqualTo(Kind.NO_OWNER);
            assertThat(alert.groupId()).isEqualTo("app");
        });
    }

    @Test
    void aGroupThatCommittedRecentlyEvictsOneThatDidLongAgo() {
        round(() -> crowd(0));

        round(() -> Stream.of(Looks.abandoned("recent", 5, nowMs, nowMs)));

        assertThat(monitored.summaries())
                .hasEntrySatisfying(
                        "recent", group -> assertThat(group.partitions()).hasSize(1));
        assertThat(monitored.summaries())
                .hasEntrySatisfying(
                        "old-0", group -> assertThat(group.partitions()).isEmpty());
    }

    @Test
    void forgetsTheGroupsAndAlertsOfAShardThatMoved() {
        round(() -> crowd(0));

        monitored.retain(0, Set.of());

        assertThat(monitored.summaries()).isEmpty();
        assertThat(monitored.endRound().active()).isEmpty();
    }
}
