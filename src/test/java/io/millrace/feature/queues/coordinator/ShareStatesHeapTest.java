package io.millrace.feature.queues.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.common.memory.HeapUse;
import io.millrace.coordinator.CoordinatorDriver.Pending;
import io.millrace.coordinator.TestHeap;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Stored share partitions at {@code heap.shares.max.bytes}. */
class ShareStatesHeapTest {

    private static final long LIMIT_BYTES = 100_000;

    private final TestHeap heap = TestHeap.of(HeapUse.SHARES, LIMIT_BYTES, ShareCoordinator.RESERVED_PERCENT);
    private final ShareDriver driver = new ShareDriver(heap.heap());

    private static ShareKey key(int partition) {
        return new ShareKey("jobs", new TopicId(7, 1), partition);
    }

    @Test
    void rejectsNewPartitionsButStoresAcknowledgementsAndFreesWhatIsDeleted() {
        int count = 0;
        while (driver.send(new ShareCommand.Initialize(key(count), 0, 0))
                .refused()
                .isEmpty()) {
            count++;
            assertThat(heap.account().usedBytes()).isLessThan(LIMIT_BYTES);
        }
        long usedBytes = heap.account().usedBytes();

        Pending<ShareState> rejected = driver.send(new ShareCommand.Initialize(key(count), 0, 0));
        driver.send(new ShareCommand.Write(
                        key(0), 0, 0, 0, 1, List.of(new StoredRun(5, 5, RecordState.ACKNOWLEDGED, 1))))
                .reply();

        assertThat(rejected.refusalSentence()).contains("heap.shares.max.bytes");
        assertThat(heap.account().usedBytes()).isGreaterThan(usedBytes);
        driver.failOver();
        IntStream.range(0, count)
                .forEach(partition ->
                        driver.send(new ShareCommand.Delete(key(partition))).reply());
        assertThat(heap.account().usedBytes()).isZero();
    }
}
