package io.millrace.fault.power;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;

/**
 * An open file or directory whose writes and fsyncs are recorded. Only {@link #force} makes a write durable, whatever options the file
 * was opened with: direct I/O bypasses the page cache, but not the disk's cache. As thread-safe as the channel that it wraps.
 */
final class DiaryChannel extends FileChannel {
    private final FileChannel channel;
    private final DiskDiary diary;
    private final long file;
    private final Path path;
    private final boolean appends;

    DiaryChannel(FileChannel channel, DiskDiary diary, long file, Path path, boolean appends) {
        this.channel = channel;
        this.diary = diary;
        this.file = file;
        this.path = path;
        this.appends = appends;
    }

    private void note(ByteBuffer source, long position) {
        ByteBuffer bytes = ByteBuffer.allocate(source.remaining());
        bytes.put(source.duplicate()).flip();
        diary.note(new DiskDiary.Written(file, position, bytes));
    }

    @Override
    public void force(boolean metaData) throws IOException {
        int begun = diary.size();
        channel.force(metaData);
        diary.note(
                file == DiskDiary.DIRECTORY
                        ? new DiskDiary.ForcedNames(path, begun)
                        : new DiskDiary.Forced(file, begun));
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        note(source, appends ? channel.size() : channel.position());
        return channel.write(source);
    }

    @Override
    public int write(ByteBuffer source, long position) throws IOException {
        note(source, position);
        return channel.write(source, position);
    }

    @Override
    public long write(ByteBuffer[] sources, int offset, int length) throws IOException {
        long position = appends ? channel.size() : channel.position();
        for (int index = offset; index < offset + length; index++) {
            note(sources[index], position);
            position += sources[index].remaining();
        }
        return channel.write(sources, offset, length);
    }

    @Override
    public long transferFrom(ReadableByteChannel source, long position, long count) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(Math.min(count, 1 << 20)));
        if (source.read(bytes) <= 0) {
            return 0;
        }
        return write(bytes.flip(), position);
    }

    @Override
    public FileChannel truncate(long size) throws IOException {
        if (size < channel.size()) {
            diary.note(new DiskDiary.Resized(file, size));
        }
        channel.truncate(size);
        return this;
    }

    @Override
    public MappedByteBuffer map(MapMode mode, long position, long size) {
        throw new UnsupportedOperationException("files are mapped with an arena");
    }

    @Override
    public MemorySegment map(MapMode mode, long position, long size, Arena arena) throws IOException {
        if (!MapMode.READ_ONLY.equals(mode)) {
            throw new UnsupportedOperationException("nobody would note what is written there");
        }
        return channel.map(mode, position, size, arena);
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        return channel.read(target);
    }

    @Override
    public long read(ByteBuffer[] targets, int offset, int length) throws IOException {
        return channel.read(targets, offset, length);
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        return channel.read(target, position);
    }

    @Override
    public long position() throws IOException {
        return channel.position();
    }

    @Override
    public FileChannel position(long position) throws IOException {
        channel.position(position);
        return this;
    }

    @Override
    public long size() throws IOException {
        return channel.size();
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        return channel.transferTo(position, count, target);
    }

    @Override
    public FileLock lock(long position, long size, boolean shared) throws IOException {
        return channel.lock(position, size, shared);
    }

    @Override
    public FileLock tryLock(long position, long size, boolean shared) throws IOException {
        return channel.tryLock(position, size, shared);
    }

    @Override
    protected void implCloseChannel() throws IOException {
        channel.close();
    }
}
