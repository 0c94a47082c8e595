package io.millrace.log.wal;

import static io.millrace.log.wal.WalFormat.FRAME_HEADER_BYTES;
import static io.millrace.log.wal.WalFormat.MAX_FRAME_BYTES;
import static io.millrace.log.wal.WalFormat.PAGE_BYTES;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.log.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the appends that are in a WAL and have not been revoked. Confined to one thread, and the files must not change meanwhile. */
final class WalReader {
    /**
     * Batches that belong at a position of a segment.
     *
     * @param batches valid only during the callback
     */
    record Append(TopicPartition partition, TopicId topicId, long baseOffset, int position, ByteBuffer batches) {
        int endPosition() {
            return (int) Math.min(Integer.MAX_VALUE, (long) position + batches.limit());
        }

        long firstOffset() {
            return new RecordBatch().wrap(batches, 0).baseOffset();
        }

        int leaderEpoch() {
            return new RecordBatch().wrap(batches, 0).leaderEpoch();
        }
    }

    interface AppendConsumer {
        void accept(Append append) throws IOException;
    }

    private record Source(Path path, WalFormat.Header header) {}

    private final ByteBuffer buffer = ByteBuffer.allocate(MAX_FRAME_BYTES);
    private final List<Source> sources = new ArrayList<>();
    /** The sequence number of each partition's last revoke entry. */
    private final Map<TopicPartition, Long> revokedAt = new HashMap<>();
    /** The sequence number of the frame in the buffer, or -1 before the first. */
    private long sequence;

    /** @throws CorruptWalException if a frame other than the last is invalid */
    WalReader(List<Path> files) throws IOException {
        for (Path file : files) {
            try (FileChannel channel = FileChannel.open(file)) {
                readHeader(buffer, channel, file).ifPresent(found -> sources.add(new Source(file, found)));
            }
        }
        sources.sort(Comparator.comparingLong(source -> source.header().generation()));
        sources.retainAll(scan(append -> {}));
    }

    /** Returns the files that have frames, oldest first. */
    List<Path> files() {
        return sources.stream().map(Source::path).toList();
    }

    /** Passes the appends to the consumer in the order in which they were written. */
    void forEach(AppendConsumer consumer) throws IOException {
        scan(append -> {
            if (append.batches().limit() >= RecordBatch.HEADER_BYTES
                    && sequence > revokedAt.getOrDefault(append.partition(), -1L)) {
                consumer.accept(append);
            }
        });
    }

    /** Returns the sources that have frames. */
    private List<Source> scan(AppendConsumer consumer) throws IOException {
        List<Source> withFrames = new ArrayList<>();
        sequence = -1;
        for (Source source : sources) {
            long before = sequence;
            try (FileChannel channel = FileChannel.open(source.path())) {
                scan(source, channel, consumer);
            }
            if (sequence != before) {
                withFrames.add(source);
            }
        }
        return withFrames;
    }

    /** Searches the pages after the last frame too, because another valid frame there proves that one is missing. */
    private void scan(Source source, FileChannel channel, AppendConsumer consumer) throws IOException {
        long sizeBytes = channel.size();
        long expectedAt = PAGE_BYTES;
        long at = PAGE_BYTES;
        while (at < sizeBytes) {
            if (!readFrame(buffer, channel, at, source.header().nonce())) {
                at += PAGE_BYTES;
                continue;
            }
            long found = buffer.getLong(WalFormat.FRAME_SEQUENCE_AT);
            if (at != expectedAt || (sequence >= 0 && found != sequence + 1)) {
                throw new CorruptWalException(source.path(), "a frame before byte " + at + " is missing or invalid");
            }
            sequence = found;
            at += WalFormat.roundUpToPage(buffer.limit());
            expectedAt = at;
            readEntries(source.path(), consumer);
        }
    }

    static Optional<WalFormat.Header> readHeader(ByteBuffer buffer, FileChannel channel, Path file) throws IOException {
        read(buffer, channel, 0, PAGE_BYTES);
        return WalFormat.readHeader(buffer, file);
    }

    /** Returns whether a valid frame starts at this position. It is then in the buffer. */
    static boolean readFrame(ByteBuffer buffer, FileChannel channel, long at, long nonce) throws IOException {
        if (!read(buffer, channel, at, FRAME_HEADER_BYTES) || buffer.getLong(WalFormat.FRAME_NONCE_AT) != nonce) {
            return false;
        }
        int sizeBytes = buffer.getInt(WalFormat.FRAME_SIZE_AT);
        return sizeBytes > FRAME_HEADER_BYTES
                && sizeBytes <= MAX_FRAME_BYTES
                && read(buffer, channel, at, sizeBytes)
                && buffer.getInt(0) == WalFormat.checksum(buffer, sizeBytes);
    }

    private void readEntries(Path file, AppendConsumer consumer) throws IOException {
        buffer.position(FRAME_HEADER_BYTES);
        while (buffer.hasRemaining()) {
            byte type = buffer.get();
            switch (type) {
                case WalFormat.REVOKE -> revokedAt.merge(readPartition(file), sequence, Math::max);
                case WalFormat.APPEND -> consumer.accept(readAppend(file));
                default -> throw new CorruptWalException(file, "it has an entry of unknown type " + type);
            }
        }
    }

    private TopicPartition readPartition(Path file) throws CorruptWalException {
        check(buffer.remaining() >= Short.BYTES, file);
        int topicBytes = buffer.getShort(buffer.position());
        check(topicBytes >= 0 && buffer.remaining() >= Short.BYTES + topicBytes + Integer.BYTES, file);
        return WalFormat.readPartition(buffer);
    }

    private void check(boolean valid, Path file) throws CorruptWalException {
        if (!valid) {
            throw new CorruptWalException(file, "frame " + sequence + " has a malformed entry");
        }
    }

    private Append readAppend(Path file) throws CorruptWalException {
        TopicPartition partition = readPartition(file);
        check(buffer.remaining() >= 3 * Long.BYTES + 2 * Integer.BYTES, file);
        TopicId topicId = new TopicId(buffer.getLong(), buffer.getLong());
        long baseOffset = buffer.getLong();
        int position = buffer.getInt();
        int sizeBytes = buffer.getInt();
        check(baseOffset >= 0 && position >= 0 && sizeBytes >= 0 && sizeBytes <= buffer.remaining(), file);
        ByteBuffer batches = buffer.slice(buffer.position(), sizeBytes);
        buffer.position(buffer.position() + sizeBytes);
        return new Append(partition, topicId, baseOffset, position, batches);
    }

    /** Returns false if the file ends first. */
    private static boolean read(ByteBuffer buffer, FileChannel channel, long at, int sizeBytes) throws IOException {
        buffer.clear().limit(sizeBytes);
        int count = 0;
        while (buffer.hasRemaining() && count >= 0) {
            count = channel.read(buffer, at + buffer.position());
        }
        return buffer.flip().limit() == sizeBytes;
    }
}
