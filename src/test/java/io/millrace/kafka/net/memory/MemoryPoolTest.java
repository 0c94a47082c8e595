package io.millrace.kafka.net.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class MemoryPoolTest {
    private final MemoryPool pool = new MemoryPool(100);
    private final List<String> granted = new ArrayList<>();

    private void enqueue(String name, long bytes) {
        pool.enqueue(bytes, () -> granted.add(name));
    }

    @Test
    void grantsTheOldestThenTheSmallestThenTheNewest() {
        pool.add(100);
        enqueue("oldest", 100);
        enqueue("second", 100);
        enqueue("smallest", 60);
        enqueue("fourth", 100);
        enqueue("newest", 100);

        for (long bytes : new long[] {100, 100, 60, 100}) {
            pool.release(bytes);
        }

        assertThat(granted).containsExactly("oldest", "smallest", "newest", "second");
    }

    @Test
    void smallReservationsDoNotOvertakeOneThatExceedsTheLimit() {
        pool.add(10);
        enqueue("huge", 150);
        assertThat(pool.tryReserve(10)).isFalse();

        pool.release(10);

        assertThat(granted).containsExactly("huge");
        assertThat(pool.usedBytes()).isEqualTo(150);
    }

    @Test
    void smallReservationsSucceedWhileLargeOnesFillTheLanes() {
        MemoryLanes lanes = new MemoryLanes(1 << 20);
        assertThat(lanes.tryReserve(1 << 20)).isNotNull();

        assertThat(lanes.tryReserve(MemoryLanes.SMALL_BYTES + 1)).isNull();
        assertThat(lanes.tryReserve(MemoryLanes.SMALL_BYTES)).isNotNull();
    }

    @Test
    void aGrantThatArrivesAfterTheWaitWasCancelledIsReleased() {
        Queue<Runnable> eventLoop = new ArrayDeque<>();
        Reservation reservation = new Reservation(eventLoop::add, () -> {}, () -> granted.add("late"));
        pool.add(100);
        assertThat(reservation.reserve(pool, 50)).isFalse();
        pool.release(100);

        reservation.release();
        eventLoop.remove().run();

        assertThat(granted).isEmpty();
        assertThat(pool.usedBytes()).isZero();
    }
}
