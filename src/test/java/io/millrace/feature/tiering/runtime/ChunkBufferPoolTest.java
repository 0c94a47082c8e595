package io.millrace.feature.tiering.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ChunkBufferPoolTest {
    private final ChunkBufferPool room = new ChunkBufferPool(1);

    @Test
    void givesTheSameArrayAgainOnceItIsFree() {
        byte[] first = room.acquire(4_200_000);
        byte[] second = room.acquire(4_200_000);
        room.release(first);
        room.release(second);

        byte[] third = room.acquire(4_300_000);

        assertThat(second).isNotSameAs(first);
        assertThat(third).isSameAs(first);
    }

    @Test
    void hasRoomForWhatIsLargerThanAllBefore() {
        room.release(room.acquire(10));

        assertThat(room.acquire(9_000_000)).hasSizeGreaterThanOrEqualTo(9_000_000);
    }
}
