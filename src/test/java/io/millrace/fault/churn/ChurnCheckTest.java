package io.millrace.fault.churn;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ChurnCheckTest {
    @Test
    void acceptsAReplicaThatKeptAnUnacknowledgedDeletion() {
        assertThat(ChurnCheck.firstDifference(log(0, 10), log(6, 10), 2, 7)).isEmpty();
        assertThat(ChurnCheck.firstDifference(log(0, 10), log(10, 10), 2, 10)).isEmpty();
    }

    @Test
    void findsAReplicaThatBeginsAfterEveryRequestedDeletion() {
        assertThat(ChurnCheck.firstDifference(log(0, 10), log(6, 10), 2, 4)).contains(4L);
        assertThat(ChurnCheck.firstDifference(log(10, 10), log(0, 10), 2, 7)).contains(7L);
    }

    @Test
    void comparesBatchesThatBothReplicasHaveBelowARequestedDeletion() {
        NavigableMap<Long, ByteBuffer> changed = log(0, 10);
        changed.put(3L, ByteBuffer.allocate(1));

        assertThat(ChurnCheck.firstDifference(log(0, 10), changed, 2, 7)).contains(3L);
    }

    @Test
    void findsAMissingTail() {
        assertThat(ChurnCheck.firstDifference(log(0, 10), log(0, 9), 0, 0)).contains(9L);
    }

    private static NavigableMap<Long, ByteBuffer> log(long start, long end) {
        NavigableMap<Long, ByteBuffer> batches = new TreeMap<>();
        for (long offset = start; offset < end; offset++) {
            batches.put(offset, ByteBuffer.allocate(Long.BYTES).putLong(0, offset));
        }
        return batches;
    }
}
