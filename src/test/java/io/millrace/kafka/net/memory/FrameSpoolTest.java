package io.millrace.kafka.net.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FrameSpoolTest {
    @Test
    void keepsInterleavedFramesApartAndLeavesNothingBehind(@TempDir Path directory) throws IOException {
        FrameSpool spool = new FrameSpool(List.of(directory.resolve("offline"), directory), 1 << 20);
        Random random = new Random(1);
        byte[][] frames = new byte[3][200_000];
        List<FrameSpool.Entry> entries = List.of(spool.newEntry(), spool.newEntry(), spool.newEntry());
        for (byte[] frame : frames) {
            random.nextBytes(frame);
        }

        for (int offset = 0; offset < 200_000; ) {
            int count = Math.min(200_000 - offset, random.nextInt(40_000));
            for (int i = 0; i < frames.length; i++) {
                entries.get(i).append(ByteBuffer.wrap(frames[i], offset, count));
            }
            offset += count;
        }

        for (int i = frames.length - 1; i >= 0; i--) {
            ByteBuffer read = ByteBuffer.allocate(200_000);
            entries.get(i).read(read);
            entries.get(i).delete();
            assertThat(read.array()).isEqualTo(frames[i]);
        }
        assertThat(spool.usedBytes()).isZero();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void namesItsSettingWhenItIsFull(@TempDir Path directory) throws IOException {
        try (FrameSpool spool = new FrameSpool(List.of(directory), FrameSpool.BLOCK_BYTES)) {
            ByteBuffer tooLarge = ByteBuffer.allocate(FrameSpool.BLOCK_BYTES + 1);

            assertThatThrownBy(() -> spool.newEntry().append(tooLarge))
                    .hasMessageContaining("queued.max.request.spool.bytes");
        }
    }
}
