package io.millrace.common.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.testkit.Await;
import io.millrace.testkit.GatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileWritesTest {
    @Test
    void showsAHungWriteInItsDirectoryUntilItReturns(@TempDir Path dir) throws Exception {
        GatedDisk disk = new GatedDisk();
        Path file = dir.resolve("segment");
        try (FileChannel channel = disk.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            FutureTask<Long> write =
                    new FutureTask<>(() -> FileWrites.writeFully(channel, file, ByteBuffer.allocate(10), 5));
            disk.holdWrites();

            new Thread(write).start();

            Await.until("the write is seen", () -> FileWrites.inFlight(dir).size() == 1);
            assertThat(FileWrites.inFlight(dir.resolve("other"))).isEmpty();
            disk.letWritesThrough();
            assertThat(write.get()).isEqualTo(15);
            assertThat(FileWrites.inFlight(dir)).isEmpty();
        }
    }

    @Test
    void forgetsAWriteThatFailed(@TempDir Path dir) throws IOException {
        Path file = dir.resolve("segment");
        FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        channel.close();

        assertThatThrownBy(() -> FileWrites.writeFully(channel, file, new ByteBuffer[] {ByteBuffer.allocate(1)}))
                .isInstanceOf(ClosedChannelException.class);

        assertThat(FileWrites.inFlight(dir)).isEmpty();
    }
}
