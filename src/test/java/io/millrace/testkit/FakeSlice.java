package io.millrace.testkit;

import io.millrace.log.record.RecordSlice;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A record slice that counts how often it was closed. In memory until a socket wants it from a file. */
public final class FakeSlice implements RecordSlice {
    /** As in a segment, something is before the slice. */
    private static final int POSITION = 100;

    private final byte[] bytes;
    private final int readableBytes;
    private final AtomicInteger closeCount = new AtomicInteger();
    private @Nullable FileChannel file;

    public FakeSlice(byte[] bytes) {
        this(bytes, bytes.length);
    }

    /** A slice that loses what is behind its first {@code readableBytes} bytes. */
    public FakeSlice(byte[] bytes, int readableBytes) {
        this.bytes = bytes.clone();
        this.readableBytes = readableBytes;
    }

    public int closeCount() {
        return closeCount.get();
    }

    @Override
    public boolean startsWithEmptyBatch() {
        return false;
    }

    @Override
    public RecordSlice prefix(int bytes) {
        throw new UnsupportedOperationException("only share groups ask for less");
    }

    @Override
    public int sizeBytes() {
        return bytes.length;
    }

    @Override
    public int read(ByteBuffer destination, int sliceOffset) throws IOException {
        if (sliceOffset >= readableBytes && readableBytes < bytes.length) {
            throw new EOFException("lost behind byte " + readableBytes);
        }
        int count = Math.min(destination.remaining(), readableBytes - sliceOffset);
        destination.put(bytes, sliceOffset, count);
        return count;
    }

    @Override
    public FileChannel channel() throws IOException {
        if (file == null) {
            Path path = Files.createTempFile("slice", ".log");
            file = FileChannel.open(
                    path, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
            file.write(ByteBuffer.wrap(bytes, 0, readableBytes), POSITION);
        }
        return file;
    }

    @Override
    public int heapBytes() {
        return 0;
    }

    @Override
    public boolean mayKeepOpen() {
        return true;
    }

    @Override
    public long position() {
        return POSITION;
    }

    @Override
    public void close() {
        if (file != null && !file.isOpen()) {
            throw new IllegalStateException("whoever sent the slice has closed the file, which others read too");
        }
        closeCount.incrementAndGet();
        if (file != null) {
            try {
                file.close();
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
    }
}
