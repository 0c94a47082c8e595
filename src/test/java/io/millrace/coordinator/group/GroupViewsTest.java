package io.millrace.coordinator.group;

import static io.millrace.coordinator.group.ClassicClient.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.OperationError.Reason;
import io.millrace.coordinator.group.command.ViewGroups;
import io.millrace.coordinator.group.command.ViewGroups.GroupView;
import io.millrace.coordinator.group.command.ViewGroups.PartitionView;
import io.millrace.coordinator.group.common.GroupSettings;
import io.millrace.coordinator.group.event.CommittedOffset;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class GroupViewsTest {
    private final FakeTopics topics = FakeTopics.none().with("orders", 3);
    private final GroupDriver driver = new GroupDriver(GroupSettings.DEFAULTS, topics, new Random(1));

    private GroupView view() {
        return driver.send(new ViewGroups(List.of(GROUP))).reply().groups().get(0);
    }

    @Test
    void showsOwnersAndPositionsOfAClassicGroup() {
        RollingClassic member = new RollingClassic(driver, "orders", 3, false);
        for (int round = 0; round < 8; round++) {
            member.beat();
            driver.advanceMs(1_000);
        }
        member.commit(member.owned().iterator().next(), 7);

        GroupView view = view();

        assertThat(view.partitions())
                .hasSize(3)
                .allSatisfy(position -> assertThat(position.ownerId()).contains(member.memberId()));
        assertThat(view.partitions().stream().flatMap(position -> position.committed().stream()))
                .extracting(CommittedOffset::offset)
                .containsExactly(7L);
        assertThat(view.rebalanceCount()).isEqualTo(1);
        assertThat(view.members())
                .singleElement()
                .satisfies(shown ->
                        assertThat(shown.lastSeenMs().orElseThrow()).isBetween(driver.nowMs() - 1_000, driver.nowMs()));
    }

    @Test
    void showsTheOldOwnerUntilItHasGivenAPartitionUp() {
        ConsumerClient first = new ConsumerClient(driver, "m-1");
        first.beat();
        new ConsumerClient(driver, "m-2").beat();
        first.beat();

        assertThat(first.owned.count()).as("told to give one up").isEqualTo(2);
        assertThat(view().partitions())
                .hasSize(3)
                .allSatisfy(position -> assertThat(position.ownerId()).contains("m-1"));
    }

    @Test
    void showsPartitionsThatNobodyOwnsYet() {
        ConsumerClient first = new ConsumerClient(driver, "m-1");
        first.beat();
        topics.with("orders", 5);

        GroupView view = view();

        assertThat(view.partitions()).hasSize(5);
        assertThat(view.partitions().stream()
                        .filter(position -> position.ownerId().isEmpty()))
                .extracting(PartitionView::partition)
                .extracting(Object::toString)
                .containsExactly("orders-3", "orders-4");
    }

    @Test
    void refusesAGroupThatIsNotThere() {
        assertThat(driver.send(new ViewGroups(List.of("none"))).refusal()).isEqualTo(Reason.GROUP_ID_NOT_FOUND);
    }
}
