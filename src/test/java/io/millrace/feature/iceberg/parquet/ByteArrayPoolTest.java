package io.millrace.feature.iceberg.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ByteArrayPoolTest {
    private final ByteArrayPool spares = new ByteArrayPool();

    @Test
    void anArrayThatWasGivenBackIsTakenOnce() {
        byte[] first = spares.acquire(100_000);
        spares.release(first);

        assertThat(spares.acquire(70_000)).isSameAs(first).hasSize(1 << 17);
        assertThat(spares.acquire(70_000)).isNotSameAs(first);
    }

    @Test
    void smallAndHugeOnesAreNotKept() {
        for (int size : new int[] {64, 8 << 20}) {
            byte[] array = spares.acquire(size);
            spares.release(array);

            assertThat(spares.acquire(size)).hasSize(size).isNotSameAs(array);
        }
    }
}
