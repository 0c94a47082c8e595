package io.millrace.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.memory.HeapUse;
import io.millrace.coordinator.CoordinatorDriver.Pending;
import io.millrace.coordinator.TestHeap;
import io.millrace.coordinator.group.command.DeleteGroup;
import io.millrace.coordinator.group.command.InitializeShareState;
import io.millrace.coordinator.group.command.JoinGroup;
import io.millrace.coordinator.group.command.ShareGroupHeartbeat;
import io.millrace.coordinator.group.command.ShareStateInitialized;
import io.millrace.coordinator.group.common.GroupSettings;
import io.millrace.coordinator.group.event.ClientIdentity;
import io.millrace.coordinator.group.event.OpaqueBytes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Groups at {@code heap.groups.max.bytes}. */
class GroupHeapTest {

    private static final long LIMIT_BYTES = 400_000;
    private static final String SETTING = "heap.groups.max.bytes";
    private static final ClientIdentity CLIENT = new ClientIdentity("app", "/127.0.0.1");

    private final TestHeap heap = TestHeap.of(HeapUse.GROUPS, LIMIT_BYTES, GroupCoordinator.RESERVED_PERCENT);
    private final FakeTopics topics = FakeTopics.none().with("orders", 3);
    private final GroupDriver driver = new GroupDriver(topics, heap.heap());

    private Optional<OperationError> commit(String groupId, int partition, String metadata) {
        return driver.send(ClassicClient.commitOf(groupId, "", Optional.empty(), -1, "orders", partition, 5, metadata))
                .reply()
                .partitions()
                .get(0)
                .error();
    }

    /** Creates groups until one is rejected, and returns their number. */
    private int fill() {
        int count = 0;
        while (commit("old-" + count, 0, "").isEmpty()) {
            count++;
            assertThat(heap.account().usedBytes()).isLessThan(LIMIT_BYTES);
        }
        return count;
    }

    private Pending<ShareGroupHeartbeat.Reply> shareHeartbeat(String memberId, int epoch) {
        return driver.send(new ShareGroupHeartbeat(
                "jobs", memberId, epoch, Optional.empty(), CLIENT, Optional.of(List.of("orders"))));
    }

    private static void assertFull(Pending<?> response) {
        assertThat(response.refusal()).isEqualTo(Reason.GROUP_MAX_SIZE_REACHED);
        assertThat(response.refusalSentence()).contains(SETTING);
    }

    @Test
    void rejectsNewGroupsOfEveryTypeAndNamesTheSetting() {
        int count = fill();

        assertThat(commit("new", 0, "")).hasValueSatisfying(operationError -> {
            assertThat(operationError.reason()).isEqualTo(Reason.POLICY_VIOLATION);
            assertThat(operationError.message()).contains("create group new", SETTING);
        });
        assertFull(new ClassicClient(driver).join());
        assertFull(new ClassicClient(driver).askingForAnId().join());
        assertFull(new ConsumerClient(driver, "m-1").heartbeat());
        assertFull(new StreamsClient(driver, "m-1", "p-1", Topologies.counting()).send(0));
        assertFull(shareHeartbeat("m-1", 0));
        assertThat(driver.machine().groups().all()).hasSize(count);
    }

    @Test
    void anExistingGroupKeepsWorkingAtTheLimit() {
        ConsumerClient first = new ConsumerClient(driver, "m-1");
        first.beat();
        fill();

        first.leave(-1).reply();
        fill();
        ConsumerClient restarted = new ConsumerClient(driver, "m-2");
        driver.advanceMs(1_000);
        restarted.beat();

        assertThat(restarted.owned.count()).isEqualTo(3);
        assertThat(commit("old-0", 0, "larger metadata")).isEmpty();
        assertThat(commit("old-0", 1, "")).isEmpty();
    }

    @Test
    void metadataOfExistingOffsetsIsBoundedAndCommitsOfTheSameSizeStillWork() {
        int count = fill();

        List<OperationError> rejected = IntStream.range(0, count)
                .mapToObj(number -> commit("old-" + number, 0, "x".repeat(4_000)))
                .flatMap(Optional::stream)
                .toList();

        assertThat(rejected)
                .hasSizeGreaterThan(count - 11)
                .allMatch(operationError -> operationError.message().contains(SETTING));
        assertThat(heap.account().usedBytes()).isLessThanOrEqualTo(LIMIT_BYTES);
        assertThat(commit("old-0", 0, "y".repeat(4_000))).isEmpty();
        assertThat(commit("old-" + (count - 1), 0, "")).isEmpty();
    }

    @Test
    void pendingMemberIdsAreBoundedAndFreedWhenTheyExpire() {
        Pending<JoinGroup.Reply> join;
        do {
            join = new ClassicClient(driver).askingForAnId().join();
            assertThat(heap.account().usedBytes()).isLessThan(LIMIT_BYTES);
        } while (join.refused().isEmpty());

        assertFull(join);
        driver.advanceMs(GroupSettings.DEFAULTS.offsets().retentionCheckIntervalMs());
        assertThat(heap.account().usedBytes()).isZero();
    }

    @Test
    void rejectsAnAssignmentThatDoesNotFit() {
        ClassicClient leader = new ClassicClient(driver);
        Pending<JoinGroup.Reply> join = leader.join();
        driver.advanceMs(3_000);
        leader.joined(join);

        assertFull(leader.sync(Map.of(leader.memberId, OpaqueBytes.of(new byte[(int) LIMIT_BYTES]))));
        assertThat(leader.sync(Map.of(leader.memberId, ClassicClient.bytes("small")))
                        .granted())
                .isPresent();
    }

    @Test
    void deletionAndExpiryFreeTheAccount() {
        new ConsumerClient(driver, "m-1").matching("ord.*").beat();
        shareHeartbeat("m-1", 0).reply();
        fill();

        driver.send(new DeleteGroup("old-0")).reply();
        assertThat(commit("new-0", 0, "")).isEmpty();
        driver.advanceMs(2 * GroupSettings.DEFAULTS.offsets().retentionMs());

        assertThat(heap.account().usedBytes()).isZero();
    }

    @Test
    void replayLoadsMoreThanTheLimitAndUnloadingFreesIt() {
        int count = fill();
        long usedBytes = heap.account().usedBytes();

        GroupCoordinator second = driver.replayed();

        assertThat(second.groups().all()).hasSize(count);
        assertThat(heap.account().usedBytes()).isEqualTo(2 * usedBytes);
        second.onLoaded(driver.nowMs());
        assertThat(commit("old-0", 0, "larger metadata")).isEmpty();
        second.onUnloaded();
        driver.machine().onUnloaded();
        assertThat(heap.account().usedBytes()).isZero();
    }

    @Test
    void aNodeOfAClusterKeepsCapacityForAFailover() {
        heap.heap().setFailoverFactor(3);

        fill();

        assertThat(heap.account().usedBytes()).isBetween(LIMIT_BYTES / 4, LIMIT_BYTES / 3);
        assertThat(commit("new", 0, "").orElseThrow().message()).contains("multiplied by 3.0");
    }

    @Test
    void aShareConsumerWhosePartitionsCannotBeCreatedGetsTheError() {
        int epoch = shareHeartbeat("m-1", 0).reply().memberEpoch();
        InitializeShareState request = (InitializeShareState) driver.effects().remove();

        driver.send(new ShareStateInitialized(
                "jobs",
                request.topics(),
                Optional.of(new OperationError(Reason.POLICY_VIOLATION, "heap.shares.max.bytes"))));

        Pending<ShareGroupHeartbeat.Reply> rejected = shareHeartbeat("m-1", epoch);
        assertThat(rejected.refusal()).isEqualTo(Reason.GROUP_MAX_SIZE_REACHED);
        assertThat(rejected.refusalSentence()).contains("heap.shares.max.bytes");
        assertThat(driver.effects()).isEmpty();
        driver.advanceMs(5_000);
        shareHeartbeat("m-2", 0).reply();
        assertThat(driver.effects()).as("it is tried again later").hasSize(1);
    }
}
