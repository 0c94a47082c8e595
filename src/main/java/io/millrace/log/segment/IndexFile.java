package io.millrace.log.segment;

import io.millrace.log.segment.IndexEntries.Entry;
import io.millrace.log.segment.IndexEntries.Layout;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An index file that is open for one lookup or check. It is read with positional reads rather than mapped, so an idle index uses
 * neither a file descriptor nor one of the process's limited memory mappings. A thread uses one at a time.
 */
final class IndexFile implements AutoCloseable {
    /** A multiple of both entry sizes. */
    private static final int BUFFER_BYTES = 24 << 10;

    private static final int LOOKUP_BLOCK_ENTRIES = 256;
    private static final ByteBuffer ZEROS = ByteBuffer.allocate(BUFFER_BYTES).asReadOnlyBuffer();
    private static final ThreadLocal<ByteBuffer> BUFFER =
            ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(BUFFER_BYTES));

    private final FileChannel channel;
    private final Layout layout;
    private final ByteBuffer buffer = BUFFER.get().limit(0);
    private long bufferPosition;

    /**
     * The result of a check.
     *
     * @param count the number of valid entries, without the zeros that Kafka preallocates
     * @param corruption why the file cannot be used
     */
    record Contents(int count, @Nullable Entry last, Optional<String> corruption) {
        static Contents corrupt(String reason) {
            return new Contents(0, null, Optional.of(reason));
        }
    }

    IndexFile(Path file, Layout layout) throws IOException {
        this.channel = FileChannel.open(file, StandardOpenOption.READ);
        this.layout = layout;
    }

    /** @throws EOFException the file has no such entry */
    Entry entry(int index) throws IOException {
        return layout.read(buffer, load(index, LOOKUP_BLOCK_ENTRIES));
    }

    /** Reads the block that contains an entry, unless it is in the buffer, and returns the entry's position in the buffer. */
    private int load(int index, int blockEntries) throws IOException {
        long position = (long) index * layout.entryBytes();
        if (position < bufferPosition || position + layout.entryBytes() > bufferPosition + buffer.limit()) {
            fill((long) (index - index % blockEntries) * layout.entryBytes(), blockEntries * layout.entryBytes());
            if (position + layout.entryBytes() > bufferPosition + buffer.limit()) {
                throw new EOFException("The index has no entry " + index);
            }
        }
        return (int) (position - bufferPosition);
    }

    private void fill(long position, int sizeBytes) throws IOException {
        bufferPosition = position;
        buffer.clear().limit(sizeBytes);
        int count = 0;
        while (buffer.hasRemaining() && count >= 0) {
            count = channel.read(buffer, position + buffer.position());
        }
        buffer.flip();
    }

    /** Reads the whole file and checks that its entries are in order, with only zeros after them. */
    Contents check() throws IOException {
        long sizeBytes = Math.min(channel.size(), Integer.MAX_VALUE);
        int entryBytes = layout.entryBytes();
        if (sizeBytes % entryBytes != 0) {
            return Contents.corrupt("has a size of " + sizeBytes + " bytes, which is not a multiple of " + entryBytes);
        }
        int count = 0;
        long key = -1;
        int value = -1;
        for (; count < sizeBytes / entryBytes; count++) {
            int at = load(count, BUFFER_BYTES / entryBytes);
            long nextKey = layout.keyAt(buffer, at);
            int nextValue = layout.valueAt(buffer, at);
            if (!layout.order().isOrdered(key, value, nextKey, nextValue)) {
                break;
            }
            key = nextKey;
            value = nextValue;
        }
        if (count == 1 && key == 0 && value == 0) {
            count = 0; // Zeros never follow an entry in order, but they can look like a first one.
        }
        return hasOnlyZeros((long) count * entryBytes, sizeBytes)
                ? new Contents(count, count == 0 ? null : new Entry(key, value), Optional.empty())
                : Contents.corrupt("has entry " + count + " out of order");
    }

    /** Compares whole blocks: a Kafka broker that was killed leaves 10 MB of zeros in both indexes of every partition. */
    private boolean hasOnlyZeros(long from, long to) throws IOException {
        for (long at = from; at < to; at += BUFFER_BYTES) {
            fill(at, BUFFER_BYTES);
            if (buffer.mismatch(ZEROS.slice(0, buffer.limit())) >= 0) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
