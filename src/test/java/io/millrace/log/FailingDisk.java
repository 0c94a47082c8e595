package io.millrace.log;

import io.millrace.common.file.DirectIo;
import io.millrace.log.file.FileOpener;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A disk that fills up, tears writes, fails to force and loses power, as the test says. Only the loading of logs may use several threads. */
final class FailingDisk implements FileOpener {
    private static final int SECTOR_BYTES = 512;

    /** Bytes that can still be written before the disk is full. */
    long freeBytes = Long.MAX_VALUE;

    boolean forceFails;

    /** Ending of the files whose forces fail. */
    String forceFailsOf = "none";

    /** Runs at the start of each force. */
    Runnable beforeForce = () -> {};

    /** Runs at the start of each write. */
    volatile Consumer<Path> beforeWrite = path -> {};

    int forces;
    int writes;

    /** What each file was like when it was forced last, by its key, because files are renamed. */
    private final Map<Object, byte[]> forced = new ConcurrentHashMap<>();

    /** Files of which the system has dropped what a failed force could not write; touched, they are dirty again. */
    private final Set<Object> dropped = ConcurrentHashMap.newKeySet();

    private static final FileTime UNTOUCHED = FileTime.fromMillis(0);

    private @Nullable Path links;
    private final AtomicInteger linkCount = new AtomicInteger();

    /** Keeps a hard link to each file in {@code directory}, so that a file written in another way never gets a deleted file's key. */
    void preventKeyReuse(Path directory) {
        links = directory;
    }

    private void keepKey(Path file) throws IOException {
        if (links != null) {
            Files.createLink(links.resolve(Integer.toString(linkCount.incrementAndGet())), file);
        }
    }

    /** Treats the segments under a directory as fsynced, so that later writes to them can be lost. */
    void trackAsFsynced(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".log")).toList()) {
                try (FileChannel channel = open(file, StandardOpenOption.WRITE)) {
                    channel.force(false);
                }
            }
        }
    }

    @Override
    public FileChannel open(Path path, OpenOption... options) throws IOException {
        Set<OpenOption> readable = new HashSet<>(List.of(options));
        readable.add(StandardOpenOption.READ);
        readable.remove(DirectIo.OPTION); // What is where on the disk is this class's own business.
        FileChannel channel = FileChannel.open(path, readable);
        Object key = keyOf(path);
        keepKey(path);
        if (channel.size() == 0) {
            forced.put(key, new byte[0]); // A file that is gone may have had this key.
        }
        return new FailingChannel(channel, key, path, readable.size() == 1);
    }

    private static Object keyOf(Path path) throws IOException {
        return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
    }

    /**
     * Leaves in {@code copy}, which is one of {@code directory}, what the disk has when the power fails: all that was forced,
     * and of later changes what the system happened to write already. Files that were not opened here keep what they have.
     */
    void losePower(Path directory, Path copy, Random random) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path left = copy.resolve(directory.relativize(file).toString());
                byte[] safe = forced.get(keyOf(file));
                if (safe != null && Files.exists(left)) {
                    byte[] mixed = mix(safe, Files.readAllBytes(left), random);
                    Files.write(left, mixed);
                    forced.put(keyOf(left), mixed);
                    keepKey(left);
                }
            }
        }
    }

    /** As {@link #losePower(Path, Path, Random)}, where the system has written nothing that it need not have. */
    void losePower(Path directory, Path copy) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path left = copy.resolve(directory.relativize(file).toString());
                byte[] safe = forced.get(keyOf(file));
                if (safe != null && Files.exists(left)) {
                    Files.write(left, safe);
                }
            }
        }
    }

    private static byte[] mix(byte[] safe, byte[] written, Random random) {
        byte[] mixed = Arrays.copyOf(safe, random.nextBoolean() ? safe.length : Math.max(safe.length, written.length));
        for (int at = 0; at < mixed.length; at += SECTOR_BYTES) {
            int end = Math.min(at + SECTOR_BYTES, Math.min(mixed.length, written.length));
            if (end > at && random.nextBoolean()) {
                System.arraycopy(written, at, mixed, at, end - at);
            }
        }
        return mixed;
    }

    private final class FailingChannel extends FileChannel {
        private final FileChannel channel;
        private final Object key;
        private final Path path;

        /** Written by other ways, so that only a failed force says that something of it is not on the disk. */
        private final boolean readOnly;

        private long position;

        FailingChannel(FileChannel channel, Object key, Path path, boolean readOnly) {
            this.readOnly = readOnly;
            this.path = path;
            this.channel = channel;
            this.key = key;
        }

        @Override
        public int write(ByteBuffer source, long position) throws IOException {
            beforeWrite.accept(path);
            writes++;
            if (freeBytes <= 0) {
                throw new IOException("No space left on device");
            }
            int limit = source.limit();
            source.limit(source.position() + (int) Math.min(source.remaining(), freeBytes));
            try {
                int count = channel.write(source, position);
                freeBytes -= count;
                return count;
            } finally {
                source.limit(limit);
            }
        }

        @Override
        public void force(boolean metaData) throws IOException {
            forces++;
            beforeForce.run();
            if (forceFails || path.toString().endsWith(forceFailsOf)) {
                drop();
                throw new IOException("Input/output error");
            }
            if (dropped.contains(key) && Files.getLastModifiedTime(path).equals(UNTOUCHED)) {
                return; // A success, of nothing.
            }
            dropped.remove(key);
            if (readOnly) {
                forced.remove(key);
                return;
            }
            byte[] content = new byte[Math.toIntExact(channel.size())];
            ByteBuffer left = ByteBuffer.wrap(content);
            while (left.hasRemaining()) {
                channel.read(left, left.position());
            }
            forced.put(key, content);
        }

        private void drop() throws IOException {
            if (Files.exists(path)) {
                Files.setLastModifiedTime(path, UNTOUCHED);
                if (readOnly) {
                    forced.put(key, new byte[0]);
                }
                dropped.add(key);
            }
        }

        @Override
        public int read(ByteBuffer destination, long position) throws IOException {
            return channel.read(destination, position);
        }

        @Override
        public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
            return channel.transferTo(position, count, target);
        }

        @Override
        public FileChannel truncate(long size) throws IOException {
            return channel.truncate(size);
        }

        @Override
        public long size() throws IOException {
            return channel.size();
        }

        @Override
        protected void implCloseChannel() throws IOException {
            channel.close();
        }

        @Override
        public int read(ByteBuffer destination) {
            throw new UnsupportedOperationException();
        }

        @Override
        public long read(ByteBuffer[] destinations, int offset, int length) {
            throw new UnsupportedOperationException();
        }

        @Override
        public int write(ByteBuffer source) {
            throw new UnsupportedOperationException();
        }

        @Override
        public long write(ByteBuffer[] sources, int offset, int length) throws IOException {
            long sum = 0;
            for (int i = offset; i < offset + length; i++) {
                int count = write(sources[i], position);
                position += count;
                sum += count;
            }
            return sum;
        }

        @Override
        public long position() {
            return position;
        }

        @Override
        public FileChannel position(long newPosition) {
            position = newPosition;
            return this;
        }

        @Override
        public long transferFrom(ReadableByteChannel source, long position, long count) {
            throw new UnsupportedOperationException();
        }

        @Override
        public MappedByteBuffer map(MapMode mode, long position, long size) {
            throw new UnsupportedOperationException();
        }

        @Override
        public FileLock lock(long position, long size, boolean shared) {
            throw new UnsupportedOperationException();
        }

        @Override
        public FileLock tryLock(long position, long size, boolean shared) {
            throw new UnsupportedOperationException();
        }
    }
}
