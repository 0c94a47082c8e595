package io.millrace.coordinator.group.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.coordinator.group.monitor.GroupAlert.Kind;
import io.millrace.testkit.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

class GroupAlertsTest {
    private static final AlertRules RULES = new AlertRules(1_000, 20_000, 3_600_000, 1, 30_000, Long.MAX_VALUE);
    private static final long STEP_MS = 5_000;

    private final GroupAlerts alerts = new GroupAlerts(RULES);
    private final HealthEvaluator health = new HealthEvaluator(RULES);
    private long nowMs = 10_000_000;

    private GroupAlerts.Changes look(long lag, boolean owned, int rebalances) {
        nowMs += STEP_MS;
        GroupLag check = health.evaluate(Looks.look("app", 0, lag, owned, rebalances, nowMs));
        // The lag alert applies to a group that will not catch up within an hour.
        alerts.observe(
                check.withHealth(false, each -> Health.worse(each.health(), Health.catchingUp(7_200_000))), nowMs);
        return alerts.drainChanges();
    }

    private GroupAlerts.Changes round(List<GroupLag> looks, long atMs) {
        looks.forEach(look -> alerts.observe(health.evaluate(look), atMs));
        return alerts.drainChanges();
    }

    @Test
    void raisesLagAboveTheLimitAtOnceAndSaysHowBadItIs() {
        GroupAlerts.Changes changes = look(1_001, true, 0);

        assertThat(changes.raised()).singleElement().satisfies(alert -> {
            assertThat(alert.kind()).isEqualTo(Kind.LAG);
            assertThat(alert.message())
                    .contains("app")
                    .contains("1,001 records")
                    .contains("orders-0");
        });
    }

    @Test
    void leavesAGroupAloneThatCatchesUp() {
        Looks.Beginning beginning = new Looks.Beginning(nowMs);
        for (long lag = 100_000; lag > 1_000; lag -= 1_000) {
            nowMs += STEP_MS;
            assertThat(round(List.of(beginning.look("new", lag, nowMs)), nowMs).raised())
                    .as("%d left", lag)
                    .isEmpty();
        }
    }

    @Test
    void keepsItWhileTheLagIsNotClearlyBelowTheLimitForAWhile() {
        look(1_001, true, 0);

        for (int look = 0; look < 20; look++) {
            assertThat(look(900, true, 0).cleared()).isEmpty();
        }
        for (int look = 0; look < 6; look++) {
            assertThat(look(799, true, 0).cleared()).isEmpty();
        }

        assertThat(look(799, true, 0).cleared()).extracting(GroupAlert::kind).containsExactly(Kind.LAG);
    }

    @Test
    void goesOnSayingWhatWasWrongUntilItIsOver() {
        look(1_001, true, 0);

        assertThat(look(0, true, 0).active())
                .singleElement()
                .satisfies(alert -> assertThat(alert.message()).contains("1,001 records"));
    }

    @Test
    void namesTheMemberThatAllOthersWaitForAfterAMinute() {
        for (int look = 0; look < 12; look++) {
            nowMs += STEP_MS;
            assertThat(round(List.of(Looks.waiting(nowMs)), nowMs).raised()).isEmpty();
        }

        nowMs += STEP_MS;
        assertThat(round(List.of(Looks.waiting(nowMs)), nowMs).raised())
                .singleElement()
                .satisfies(alert -> assertThat(alert.message()).contains("waiting for slow at 127.0.0.1"));
    }

    /** One consumer after the other takes the partition, and is gone at the next look. */
    @Test
    void suspectsARecordThatEndsOneConsumerAfterTheOther() {
        List<GroupAlert> raised = new ArrayList<>();
        for (int crash = 0; crash < 6; crash++) {
            nowMs += STEP_MS;
            assertThat(raised).as("after %d", crash).isEmpty();
            raised.addAll(round(List.of(Looks.ownedBy("m-" + crash, 7, 10, nowMs)), nowMs)
                    .raised());
        }
        nowMs += STEP_MS;
        round(List.of(Looks.ownedBy("m-6", 8, 10, nowMs)), nowMs);
        nowMs += RULES.clearAfterMs();

        assertThat(raised).singleElement().satisfies(alert -> {
            assertThat(alert.kind()).isEqualTo(Kind.POISON);
            assertThat(alert.message()).contains("offset 7 of orders-0");
        });
        assertThat(round(List.of(Looks.ownedBy("m-6", 8, 10, nowMs)), nowMs).cleared())
                .extracting(GroupAlert::kind)
                .containsExactly(Kind.POISON);
    }

    @Test
    void waitsBeforeItMissesAnOwner() {
        for (int look = 0; look < 4; look++) {
            assertThat(look(0, false, 0).raised()).isEmpty();
        }

        assertThat(look(0, false, 0).raised()).extracting(GroupAlert::kind).containsExactly(Kind.NO_OWNER);
    }

    @Test
    void raisesMoreThanOneLostMemberInAnHourAndSaysWhy() {
        assertThat(look(0, true, 1).raised()).isEmpty();
        assertThat(look(0, true, 2).raised()).singleElement().satisfies(alert -> {
            assertThat(alert.kind()).isEqualTo(Kind.REBALANCES);
            assertThat(alert.message()).contains("2 times").endsWith("Last cause: m-2 was lost.");
        });
    }

    @Test
    void clearsWhatIsAboutAGroupThatIsGone() {
        look(5_000, true, 0);

        alerts.remove("app");
        GroupAlerts.Changes changes = alerts.drainChanges();

        assertThat(changes.cleared()).hasSize(1);
        assertThat(changes.active()).isEmpty();
    }

    @RepeatedTest(10)
    void neverFlaps(RepetitionInfo repetition) {
        Random random = Seeds.random("GroupAlertsTest", repetition.getCurrentRepetition());
        Set<Kind> standing = new HashSet<>();
        Map<Kind, Long> wellSinceMs = new HashMap<>();
        int unassignedChecks = 0;
        for (int step = 0; step < 2_000; step++) {
            long lag = 700L + random.nextInt(400);
            boolean owned = random.nextInt(10) > 0;
            int rebalances = random.nextInt(3);

            GroupAlerts.Changes changes = look(lag, owned, rebalances);

            noteWell(wellSinceMs, Kind.LAG, lag < 800);
            unassignedChecks = owned ? 0 : unassignedChecks + 1;
            noteWell(wellSinceMs, Kind.NO_OWNER, (unassignedChecks - 1) * STEP_MS < RULES.ownerlessMs());
            noteWell(wellSinceMs, Kind.REBALANCES, rebalances <= 1);
            for (GroupAlert alert : changes.raised()) {
                assertThat(standing.add(alert.kind()))
                        .as("%s is raised once", alert)
                        .isTrue();
                assertThat(wellSinceMs).as("a reason").doesNotContainKey(alert.kind());
            }
            for (GroupAlert alert : changes.cleared()) {
                assertThat(standing.remove(alert.kind()))
                        .as("%s was raised", alert)
                        .isTrue();
                assertThat(nowMs - wellSinceMs.getOrDefault(alert.kind(), nowMs))
                        .as("how long all was well")
                        .isGreaterThanOrEqualTo(RULES.clearAfterMs());
            }
            assertThat(changes.active()).extracting(GroupAlert::kind).containsExactlyInAnyOrderElementsOf(standing);
        }
    }

    private void noteWell(Map<Kind, Long> wellSinceMs, Kind kind, boolean well) {
        if (well) {
            wellSinceMs.putIfAbsent(kind, nowMs);
        } else {
            wellSinceMs.remove(kind);
        }
    }
}
