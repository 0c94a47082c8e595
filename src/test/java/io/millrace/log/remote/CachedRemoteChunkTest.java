package io.millrace.log.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.log.file.FileOpener;
import io.millrace.log.file.OpenFiles;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.log.record.RecordSlice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CachedRemoteChunkTest {
    private static final int VALUE_BYTES = 200_000;

    /** In the middle of a larger array, as what comes from the store is. */
    private static ByteBuffer batches(int count) {
        ByteBuffer all = ByteBuffer.allocate((count + 2) * (VALUE_BYTES + 200)).position(100);
        for (int offset = 0; offset < count; offset++) {
            all.put(RecordBatchBuilder.uncompressed()
                    .baseOffset(offset)
                    .append(offset, null, ByteBuffer.allocate(VALUE_BYTES))
                    .build());
        }
        return all.flip().position(100);
    }

    @Test
    void hasWhatItWasGivenHoweverManyPiecesThatTakes(@TempDir Path home) throws IOException {
        ByteBuffer given = batches(5);

        CachedRemoteChunk chunk = CachedRemoteChunk.write(
                OpenFiles.unlimited(FileOpener.SYSTEM), home.resolve("1.chunk"), given, "given");

        assertThat(chunk.endOffset()).isEqualTo(5);
        try (RecordSlice all = chunk.read(0, Integer.MAX_VALUE, true).orElseThrow();
                RecordSlice last = chunk.read(4, Integer.MAX_VALUE, true).orElseThrow()) {
            assertThat(last.sizeBytes()).isEqualTo(given.remaining() / 5);
            ByteBuffer read = ByteBuffer.allocate(all.sizeBytes());
            while (read.hasRemaining()) {
                all.read(read, read.position());
            }
            assertThat(read.flip()).isEqualTo(given);
        }
    }

    @Test
    void refusesBytesThatEndWithinABatch(@TempDir Path home) {
        ByteBuffer given = batches(2);
        given.limit(given.limit() - 1);

        assertThatThrownBy(() -> CachedRemoteChunk.write(
                        OpenFiles.unlimited(FileOpener.SYSTEM), home.resolve("1.chunk"), given, "given"))
                .hasMessageContaining("no complete batch at byte");
        assertThat(home).isEmptyDirectory();
    }
}
