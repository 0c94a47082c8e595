package io.millrace.coordinator.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Outcome;
import io.millrace.common.file.ScratchPages;
import io.millrace.common.memory.HeapUse;
import io.millrace.coordinator.Decision;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.TestHeap;
import io.millrace.testkit.Rounds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The 50 shards of a broker with the limit of a 256 MB heap, on a real scratch file. */
class TransactionSpillScaleTest {
    private static final int IDS = Rounds.of("millrace.test.ids", 100_000, 5_000_000);
    private static final int SHARDS = 50;
    private static final long LIMIT_BYTES = (256L << 20) / 10;
    private static final ReplyToken<InitProducer.Reply> CLIENT = new ReplyToken<>() {};

    private final TestHeap heap =
            TestHeap.of(HeapUse.TRANSACTIONS, LIMIT_BYTES, TransactionCoordinator.RESERVED_PERCENT);

    /** The ID with index i is created at time i. */
    @Test
    void holdsAnIdPerCheckpointAndExpiresExactlyTheOldOnes(@TempDir Path directory) throws IOException {
        try (ScratchPages pages = new ScratchPages(directory.resolve("spill"), TransactionSpill.PAGE_LONGS)) {
            TransactionSpill spill = new TransactionSpill(pages, 1);
            List<TransactionCoordinator> shards = Stream.generate(
                            () -> new TransactionCoordinator(TransactionDriver.SETTINGS, heap.heap(), spill))
                    .limit(SHARDS)
                    .toList();
            shards.forEach(shard -> shard.onLoaded(0));
            int accepted = 0;
            for (int index = 0; index < IDS; index++) {
                Decision<TransactionEvent> decision = shards.get(index % SHARDS)
                        .decide(new InitProducer(id(index), 60_000, Optional.empty(), index), CLIENT, index);
                accepted += decision.responses().get(0).outcome() instanceof Outcome.Done ? 1 : 0;
            }
            long heapBytes = heap.account().usedBytes();
            System.out.printf(
                    Locale.ROOT, "%,d IDs take %,d B of heap and %,d B of disk%n", IDS, heapBytes, pages.sizeBytes());

            int firstKept = IDS / 10;
            long nowMs = firstKept - 1 + TransactionDriver.SETTINGS.idExpirationMs();
            int expired =
                    shards.stream().mapToInt(shard -> expire(shard, nowMs)).sum();

            assertThat(accepted).isEqualTo(IDS);
            assertThat(heapBytes).isLessThan(LIMIT_BYTES / 4);
            assertThat(expired).isEqualTo(firstKept);
            for (int index = 0; index < IDS; index += 97) {
                assertThat(shards.get(index % SHARDS)
                                .transactions()
                                .find(id(index))
                                .map(found -> found.producer().producerId()))
                        .isEqualTo(index < firstKept ? Optional.empty() : Optional.of((long) index));
            }
        }
    }

    private static int expire(TransactionCoordinator shard, long nowMs) {
        int total = 0;
        for (int slice = -1; slice != 0; total += slice) {
            slice = shard.onTimer(new TransactionTimer.Expiry(), nowMs).events().size();
        }
        return total;
    }

    private static String id(int index) {
        return "flink-sink-orders-" + index % 64 + "-" + index / 64;
    }
}
