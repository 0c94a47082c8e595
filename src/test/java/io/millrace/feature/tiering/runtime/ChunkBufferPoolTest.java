package io.millrace.feature.tiering.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ChunkBufferPoolTest {
    private final ChunkBufferPool room = new ChunkBufferPool(1);

    @Test
    void givesTheSameArrayAgainOnceItIsFree() {
        byte[] first = room.take(4_200_000);
        byte[] second = room.take(4_200_000);
        room.giveBack(first);
        room.giveBack(second);

        byte[] third = room.take(4_300_000);

        assertThat(second).isNotSameAs(first);
        assertThat(third).isSameAs(first);
    }

    @Test
    void hasRoomForWhatIsLargerThanAllBefore() {
        room.giveBack(room.take(10));

        assertThat(room.take(9_000_000)).hasSizeGreaterThanOrEqualTo(9_000_000);
    }
}
