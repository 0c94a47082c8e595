package io.millrace.kafka.net.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.memory.HeapAccount;
import io.millrace.common.memory.HeapBudget;
import io.millrace.common.memory.HeapUse;
import io.millrace.kafka.net.memory.ConnectionCapacity.Kind;
import io.millrace.testkit.ManualClock;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConnectionCapacityTest {
    private final HeapAccount heap = new HeapBudget(247 << 20, Map.of()).account(HeapUse.CONNECTIONS);

    private ConnectionCapacity capacity(long fileLimit) {
        return new ConnectionCapacity(heap, fileLimit, () -> fileLimit, new ManualClock(0));
    }

    private static int fill(ConnectionCapacity capacity, Kind kind) {
        int count = 0;
        while (capacity.tryAcquire(kind, "client")) {
            count++;
        }
        return count;
    }

    @Test
    void theSmallestHeapHoldsTenThousandPlaintextConnections() {
        ConnectionCapacity capacity = capacity(1 << 20);

        int count = fill(capacity, Kind.KAFKA);

        assertThat(count).isGreaterThan(10_000);
        assertThat(heap.usedBytes()).isLessThanOrEqualTo(heap.limitBytes());
        assertThat(capacity.rejections()).isOne();
        capacity.release(Kind.KAFKA);
        assertThat(fill(capacity, Kind.KAFKA)).isOne();
    }

    @Test
    void connectionsLeaveHalfOfTheOpenFileLimitAndAReserve() {
        assertThat(fill(capacity(4_096), Kind.KAFKA)).isEqualTo(2_048 - ConnectionCapacity.RESERVED_FILES);
    }

    @Test
    void connectionsBorrowAFewDescriptorsWhileManyAreUnused() {
        ConnectionCapacity capacity = new ConnectionCapacity(heap, 20_000, () -> 10_000, new ManualClock(0));

        assertThat(fill(capacity, Kind.KAFKA)).isEqualTo(10_000 - ConnectionCapacity.RESERVED_FILES + 625);
    }

    @Test
    void healthChecksGetInWhenKafkaClientsFillTheNode() {
        ConnectionCapacity capacity = capacity(4_096);
        fill(capacity, Kind.KAFKA);

        assertThat(fill(capacity, Kind.HTTP)).isEqualTo(ConnectionCapacity.GUARANTEED_HTTP_CONNECTIONS);
    }

    @Test
    void httpClientsLeaveHalfToKafkaClients() {
        ConnectionCapacity capacity = capacity(4_096);

        int http = fill(capacity, Kind.HTTP);

        assertThat(fill(capacity, Kind.KAFKA)).isEqualTo(http);
    }
}
