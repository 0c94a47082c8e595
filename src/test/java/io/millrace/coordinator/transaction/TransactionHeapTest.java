package io.millrace.coordinator.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.TopicPartition;
import io.millrace.common.memory.HeapUse;
import io.millrace.coordinator.CoordinatorDriver.Pending;
import io.millrace.coordinator.TestHeap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Transactional IDs at {@code heap.transactions.max.bytes}. */
class TransactionHeapTest {

    private static final long LIMIT_BYTES = 100_000;

    private final TestHeap heap =
            TestHeap.of(HeapUse.TRANSACTIONS, LIMIT_BYTES, TransactionCoordinator.RESERVED_PERCENT);
    private final TransactionDriver driver = new TransactionDriver(heap.heap());

    private Pending<InitProducer.Reply> fill() {
        Pending<InitProducer.Reply> last;
        int count = 0;
        do {
            last = driver.init("old-" + count++, 60_000);
            assertThat(heap.account().usedBytes()).isLessThan(LIMIT_BYTES);
        } while (last.refused().isEmpty());
        return last;
    }

    @Test
    void rejectsANewIdAndServesExistingOnesAlsoAfterAFailover() {
        Pending<InitProducer.Reply> rejected = fill();
        long usedBytes = heap.account().usedBytes();

        driver.failOver();
        ProducerIdentity producer = driver.init("old-0", 60_000).reply().producer();
        driver.add("old-0", producer, 2, new TopicPartition("orders", 0)).reply();
        driver.end("old-0", producer, true, 2).reply();
        driver.writeMarkers();

        assertThat(rejected.refusal()).isEqualTo(Reason.POLICY_VIOLATION);
        assertThat(rejected.refusalSentence()).contains("heap.transactions.max.bytes");
        assertThat(driver.describe("old-0").state()).isEqualTo(TransactionState.COMPLETE_COMMIT);
        assertThat(heap.account().usedBytes()).isEqualTo(usedBytes);
    }

    @Test
    void rejectsPartitionsThatDoNotFit() {
        ProducerIdentity producer = driver.init("wide", 60_000).reply().producer();

        Pending<AddPartitions.Reply> added = driver.add(
                "wide",
                producer,
                2,
                IntStream.range(0, 2_000)
                        .mapToObj(partition -> new TopicPartition("orders", partition))
                        .toArray(TopicPartition[]::new));

        assertThat(added.refusalSentence()).contains("heap.transactions.max.bytes");
        assertThat(driver.describe("wide").partitions()).isEmpty();
    }

    @Test
    void expiryFreesAllButTheIdThatWasUsedLater() {
        fill();
        driver.advanceMs(TransactionDriver.SETTINGS.idExpirationMs() / 2);
        driver.init("old-0", 60_000).reply();

        driver.advanceMs(TransactionDriver.SETTINGS.idExpirationMs() * 3 / 4);

        assertThat(driver.machine().transactions().all()).containsOnlyKeys("old-0");
        assertThat(heap.account().usedBytes()).isEqualTo(Transactions.heapBytes("old-0", driver.describe("old-0")));
    }
}
