package io.millrace.log.wal;

import static io.millrace.log.wal.WalFormat.PAGE_BYTES;

import io.millrace.common.TopicPartition;
import io.millrace.common.concurrent.Pacer;
import io.millrace.common.file.DirectIo;
import io.millrace.common.file.FileReplacement;
import io.millrace.common.file.FileWrites;
import io.millrace.log.file.DestructionReason;
import io.millrace.log.file.FileOpener;
import io.millrace.log.file.RecordDestruction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One file of the WAL, with the segments that it has entries for. It is filled with zeros when it is created and is then reused, so an
 * fsync never waits for the file system's journal.
 *
 * <p>Frames and targets are guarded by the lock of the {@link WalWriter}. The other methods run while no frames are written to the file.
 */
final class WalFile {
    /** A file is deleted only if it is unused, or the segments of its entries have been fsynced. */
    static final DestructionReason FSYNCED_IN_SEGMENTS = new DestructionReason.WorkingCopy("write-ahead log");

    static final String PREFIX = "millrace-wal.";

    private static final Logger LOG = LoggerFactory.getLogger(WalFile.class);
    private static final ByteBuffer ZEROS = WalFormat.allocate(256 << 10);
    private static final int ZEROS_PER_FSYNC = 4 * Pacer.STEP_BYTES;
    private static final SecureRandom NONCES = new SecureRandom();

    private final Path path;
    private final FileChannel channel;
    private final int sizeBytes;
    private final ByteBuffer headerPage = WalFormat.allocate(PAGE_BYTES);
    private final Map<TopicPartition, List<WalTarget>> targets = new ConcurrentHashMap<>();
    private WalFormat.Header header = new WalFormat.Header(0, 0);
    private int position;

    /** The position of the last frame that is fsynced, or 0. Any thread. */
    private volatile int lastFrameAt;

    private long recycledMs;

    private WalFile(Path path, FileChannel channel, int sizeBytes) {
        this.path = path;
        this.channel = channel;
        this.sizeBytes = sizeBytes;
    }

    static List<Path> list(Path directory) throws IOException {
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, PREFIX + "*")) {
            for (Path file : files) {
                // A topic can have such a name.
                if (Files.isRegularFile(file) && !file.endsWith(WalManifest.FILE_NAME)) {
                    found.add(file);
                }
            }
        }
        return found;
    }

    /** Creates a durable file of zeros. It is usable after {@link #recycle}. */
    static WalFile create(FileOpener opener, Path path, int sizeBytes, Pacer pacer) throws IOException {
        WalFile file = new WalFile(path, open(opener, path), sizeBytes);
        try {
            for (int at = 0; at < sizeBytes; at += ZEROS.capacity()) {
                FileWrites.writeFully(
                        file.channel, path, ZEROS.slice(0, Math.min(ZEROS.capacity(), sizeBytes - at)), at);
                if (at > 0 && at % ZEROS_PER_FSYNC == 0) {
                    file.channel.force(false); // Otherwise the next flush of the disk's cache pays for the whole file.
                    pacer.charge();
                }
            }
            file.channel.force(true);
            FileReplacement.fsync(FileReplacement.directoryOf(path));
            return file;
        } catch (IOException failed) {
            file.delete();
            throw failed;
        }
    }

    private static FileChannel open(FileOpener opener, Path path) throws IOException {
        try {
            if (PAGE_BYTES
                            % Files.getFileStore(FileReplacement.directoryOf(path))
                                    .getBlockSize()
                    == 0) {
                return opener.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE, DirectIo.OPTION);
            }
        } catch (IOException | UnsupportedOperationException unsupported) {
            LOG.debug("Cannot open {} for direct I/O, so it will use the page cache", path, unsupported);
        }
        return opener.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    /** Durably invalidates all frames by writing a new header. */
    void recycle(long generation, long nowMs) throws IOException {
        WalFormat.Header next = new WalFormat.Header(generation, NONCES.nextLong());
        WalFormat.putHeader(headerPage.clear(), next);
        FileWrites.writeFully(channel, path, headerPage, 0);
        channel.force(false);
        header = next;
        position = PAGE_BYTES;
        lastFrameAt = 0;
        recycledMs = nowMs;
    }

    /** Writes and fsyncs the frame that ends at the buffer's position. */
    void write(ByteBuffer frame, long sequence) throws IOException {
        WalFormat.finishFrame(frame, header.nonce(), sequence);
        int at = position;
        position += frame.limit();
        FileWrites.writeFully(channel, path, frame, at);
        channel.force(false);
        lastFrameAt = at;
    }

    /** May be called while frames are written, but not during {@link #recycle}. */
    WalManifest.Entry manifestEntry(int number) {
        return new WalManifest.Entry(number, header, lastFrameAt);
    }

    void addTarget(WalTarget target) {
        if (target.markListedIn(header.generation())) {
            targets.computeIfAbsent(target.partition(), partition -> new ArrayList<>(1))
                    .add(target);
        }
    }

    Map<TopicPartition, List<WalTarget>> targets() {
        return targets;
    }

    long generation() {
        return header.generation();
    }

    Path path() {
        return path;
    }

    int remainingBytes() {
        return sizeBytes - position;
    }

    /** Returns the monotonic time from which this file's old content is being overwritten. */
    long recycledMs() {
        return recycledMs;
    }

    /** Durably deletes the file. Can be retried. */
    void delete() throws IOException {
        close();
        RecordDestruction.delete(path, FSYNCED_IN_SEGMENTS);
        FileReplacement.fsync(FileReplacement.directoryOf(path));
    }

    void close() throws IOException {
        channel.close();
    }
}
