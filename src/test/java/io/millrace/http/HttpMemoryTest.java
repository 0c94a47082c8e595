package io.millrace.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.memory.HeapBudget;
import io.millrace.http.HttpMemory.Reservation;
import io.vertx.core.Future;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HttpMemoryTest {
    private static final int MB = 1 << 20;

    private final HttpMemory memory = new HttpMemory(64 * MB, new HeapBudget(256 * MB, Map.of()));

    @Test
    void largeRequestsNeverShutOutSmallOnes() {
        assertThat(memory.newReservation().tryGrow(150 * MB)).isTrue();

        long admitted = Stream.generate(memory::newReservation)
                .limit(1_000)
                .filter(small -> small.tryGrow(HttpMemory.SMALL_BYTES))
                .count();

        assertThat(admitted * HttpMemory.SMALL_BYTES).isEqualTo(8 * MB);
    }

    @Test
    void optionalGrowthStopsAtHalfOfTheLimit() {
        long granted = Stream.generate(memory::newReservation)
                .limit(100)
                .filter(search -> search.tryGrowIfMostlyFree(3 * MB))
                .count();

        assertThat(granted).isEqualTo(11);
    }

    @Test
    void oneRequestAtATimeExceedsTheLimit() {
        Reservation first = memory.newReservation();
        Reservation second = memory.newReservation();
        assertThat(first.tryGrow(100 * MB)).isTrue();
        assertThatThrownBy(() -> second.grow(100 * MB, HttpMemory::bodyTooLargeError))
                .hasMessageContaining("http.max.buffered.bytes");

        first.close();

        assertThat(second.tryGrow(100 * MB)).isTrue();
        assertThat(memory.usedBytes()).isEqualTo(100 * MB);
    }

    @Test
    void requestThatCanNeverFitIsNotAskedToRetry() {
        assertThatThrownBy(() -> memory.newReservation().grow(200 * MB, HttpMemory::bodyTooLargeError))
                .hasMessageContaining("MILLRACE_HEAP");

        assertThat(memory.usedBytes()).isZero();
    }

    @Test
    void bodyDoesNotShutOutItsOwnRecords() {
        assertThat(memory.newReservation().tryGrow(HttpMemory.BODY_COPIES * 20L * MB))
                .isTrue();

        Future<Long> used = memory.withParsed(20 * MB, 30 * MB, () -> Future.succeededFuture(memory.usedBytes()));

        assertThat(used.result()).isEqualTo(90 * MB);
        assertThat(memory.usedBytes()).isEqualTo(60 * MB);
    }
}
