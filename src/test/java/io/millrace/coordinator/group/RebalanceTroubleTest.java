package io.millrace.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.coordinator.group.command.RebalanceHistory;
import io.millrace.coordinator.group.common.GroupSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Which rebalances somebody should look into: those that members did not ask for. */
class RebalanceTroubleTest {
    private static final int MEMBERS = 10;
    private static final int PARTITIONS = 20;
    private static final int SECOND_MS = 1_000;

    private final FakeTopics topics = FakeTopics.none().with("orders", PARTITIONS);
    private final GroupDriver driver = new GroupDriver(GroupSettings.DEFAULTS, topics, new Random(1));
    private final List<RollingMember> members = new ArrayList<>();
    private int made;

    enum Client {
        EAGER,
        COOPERATIVE,
        CONSUMER
    }

    private RollingMember member(Client client) {
        return client == Client.CONSUMER
                ? new RollingConsumer(driver, topics, "m-" + ++made)
                : new RollingClassic(driver, "orders", PARTITIONS, client == Client.COOPERATIVE);
    }

    private void live(int seconds) {
        for (int second = 0; second < seconds; second++) {
            members.forEach(RollingMember::beat);
            driver.advanceMs(SECOND_MS);
        }
    }

    private List<String> troubles() {
        return driver.send(new RebalanceHistory(ClassicClient.GROUP)).reply().rebalances().stream()
                .flatMap(rebalance -> rebalance.failureReason().stream())
                .toList();
    }

    @ParameterizedTest
    @EnumSource
    void aStartAndARollingRestartAreNone(Client client) {
        for (int i = 0; i < MEMBERS; i++) {
            members.add(member(client));
            live(2);
        }
        for (int i = 0; i < MEMBERS; i++) {
            members.remove(0).leave();
            live(3);
            members.add(member(client));
            live(5);
        }
        live(120);

        long count =
                driver.send(new RebalanceHistory(ClassicClient.GROUP)).reply().count();
        assertThat(count).isGreaterThanOrEqualTo(MEMBERS);
        assertThat(troubles()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aConsumerThatCrashesInALoopIsOneEachTime(Client client) {
        members.add(member(client));
        members.add(member(client));
        live(10);

        for (int crash = 0; crash < 3; crash++) {
            members.set(0, member(client)); // Killed, and started again.
            live(100);
        }

        assertThat(troubles())
                .hasSize(3)
                .allSatisfy(trouble -> assertThat(trouble).contains("no heartbeat"));
    }
}
