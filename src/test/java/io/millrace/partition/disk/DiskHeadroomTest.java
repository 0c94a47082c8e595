package io.millrace.partition.disk;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DiskHeadroomTest {
    private static final long GB = 1 << 30;

    @Test
    void slowsDownFromTwiceWhatIsKeptFree() {
        assertThat(DiskHeadroom.isLow(20 * GB, 10 * GB)).isFalse();
        assertThat(DiskHeadroom.isLow(20 * GB - 2, 10 * GB)).isTrue();
        assertThat(DiskHeadroom.isLow(0, 0)).isFalse();
    }

    @Test
    void pausesLongerTheLessIsLeft() {
        long before = 0;
        for (long left = 19 * GB; left >= 10 * GB; left -= GB) {
            DiskHeadroom room = new DiskHeadroom("/data", left, 10 * GB);
            assertThat(room.rejectsWrites()).isFalse();
            assertThat(room.throttleTimeMs()).isGreaterThan(before).isLessThanOrEqualTo(1_000);
            before = room.throttleTimeMs();
        }
        assertThat(before).isEqualTo(1_000);
    }

    @Test
    void refusesBelowAndSaysWhatToDo() {
        DiskHeadroom room = new DiskHeadroom("/data on broker 2", 10 * GB - 1, 10 * GB);

        assertThat(room.rejectsWrites()).isTrue();
        assertThat(room.throttleTimeMs()).isEqualTo(1_000);
        assertThat(room.describe())
                .startsWith("/data on broker 2 has 10,239 MB free")
                .contains("disk.min.free.bytes reserves 10,240 MB", "are rejected", "reduce retention");
    }

    @Test
    void saysAPauseForTheLargestLimitToo() {
        assertThat(new DiskHeadroom("/data", 5, Long.MAX_VALUE).throttleTimeMs())
                .isEqualTo(1_000);
        assertThat(DiskHeadroom.isLow(Long.MAX_VALUE, Long.MAX_VALUE)).isTrue();
    }
}
