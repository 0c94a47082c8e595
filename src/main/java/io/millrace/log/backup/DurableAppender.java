package io.millrace.log.backup;

import static java.nio.file.StandardOpenOption.WRITE;

import io.millrace.common.file.DirectIo;
import io.millrace.common.file.FileWrites;
import io.millrace.log.wal.ParallelFsync;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends to one file after the other, and fsyncs many together. Confined to one thread.
 *
 * <p>Whole pages are written with direct I/O where the file system has it. The page cache would cost more CPU time than all else in a
 * backup, and on a broker's machine it would evict the records that consumers read.
 */
public final class DurableAppender implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(DurableAppender.class);
    private static final int PAGE_BYTES = 4096;
    private static final int BUFFER_BYTES = 4 << 20;

    /** A large writeback would delay the fsyncs of a broker on the same disk. */
    private static final int MAX_DIRTY_BYTES = 8 << 20;

    private static final int MAX_OPEN_FILES = 128;

    private final ByteBuffer buffer =
            ByteBuffer.allocateDirect(BUFFER_BYTES + PAGE_BYTES).alignedSlice(PAGE_BYTES);

    /** Each stays open until its fsync, which might otherwise miss a failed writeback. */
    private final List<FileChannel> unsynced = new ArrayList<>();

    private long dirtyBytes;
    private boolean usesDirectIo;

    /** Creates an appender for the files of one file system. */
    public DurableAppender(FileStore disk) throws IOException {
        long blockBytes = disk.getBlockSize();
        usesDirectIo = blockBytes > 0 && PAGE_BYTES % blockBytes == 0;
    }

    /** The previous file must be closed. */
    public File open(Path path) throws IOException {
        if (unsynced.size() == MAX_OPEN_FILES) {
            fsync();
        }
        return new File(path);
    }

    /** A file that is being appended to. */
    public final class File implements AutoCloseable {
        private final Path path;
        private final FileChannel cached;
        private @Nullable FileChannel direct;
        private long position;

        private File(Path path) throws IOException {
            this.path = path;
            this.position = Files.size(path);
            this.cached = FileChannel.open(path, WRITE);
            resetBuffer();
        }

        /** An append first completes the last page. */
        private void resetBuffer() {
            int usedBytes = (int) (position % PAGE_BYTES);
            buffer.clear().limit(usedBytes == 0 ? BUFFER_BYTES : PAGE_BYTES - usedBytes);
        }

        public void write(byte[] bytes, int length) throws IOException {
            for (int at = 0; at < length; ) {
                int count = Math.min(buffer.remaining(), length - at);
                buffer.put(bytes, at, count);
                at += count;
                if (!buffer.hasRemaining()) {
                    flush();
                }
            }
        }

        /** Must follow the last write. Readers then see all bytes. */
        public void flush() throws IOException {
            int pagesBytes = buffer.flip().limit() / PAGE_BYTES * PAGE_BYTES;
            if (usesDirectIo && pagesBytes > 0 && tryWriteDirectly(buffer.slice(0, pagesBytes))) {
                buffer.position(pagesBytes);
            }
            dirtyBytes += buffer.remaining();
            position = FileWrites.writeFully(cached, path, buffer, position);
            if (dirtyBytes >= MAX_DIRTY_BYTES) {
                cached.force(false);
                fsync();
            }
            resetBuffer();
        }

        /** If the disk is at fault, the write through the page cache or its fsync fails too. */
        private boolean tryWriteDirectly(ByteBuffer pages) {
            try {
                if (direct == null) {
                    direct = FileChannel.open(path, WRITE, DirectIo.OPTION);
                }
                position = FileWrites.writeFully(direct, path, pages, position);
            } catch (IOException | UnsupportedOperationException unsupported) {
                log.debug("Cannot write {} with direct I/O, so it will use the page cache", path, unsupported);
                usesDirectIo = false;
            }
            return usesDirectIo;
        }

        @Override
        public void close() throws IOException {
            unsynced.add(cached);
            if (direct != null) {
                direct.close();
            }
        }
    }

    /** Makes all closed files durable. */
    public void fsync() throws IOException {
        ParallelFsync.forEach(unsynced, file -> file.force(true));
        dirtyBytes = 0;
        close();
    }

    /** Releases the files without an fsync. */
    @Override
    public void close() throws IOException {
        while (!unsynced.isEmpty()) {
            unsynced.remove(unsynced.size() - 1).close();
        }
    }
}
