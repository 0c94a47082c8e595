package io.millrace.partition.replication;

import io.millrace.common.Outcome;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.role.LeaderFetchResult;
import io.millrace.partition.waiting.PartitionSnapshot;
import io.millrace.log.record.RecordSlice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds a fetch response for a follower: collects the parts, then encodes them once.
 *
 * <p>Confined to one thread at a time. Parts are collected on the session's context. Encoding runs there too or, if
 * {@link #isCold}, on a worker that also reads the records, so that network threads never block on disk. Holds at most
 * {@code maxBytes} of records, except that a single larger batch may exceed the limit. Keeps its slices open until it
 * is encoded.
 */
final class ReplicaResponseBuilder {
    private static final Logger log = LoggerFactory.getLogger(ReplicaResponseBuilder.class);

    /** Slices up to this size are copied into the response buffer, which is cheaper than a separate write. */
    private static final int COPIED_BYTES_MAX = 16 << 10;

    private final int maxBytes;
    private final List<Part> parts = new ArrayList<>();
    private int bytes;
    private boolean cold;

    ReplicaResponseBuilder(int maxBytes) {
        this.maxBytes = maxBytes;
    }

    private sealed interface Part {
        /** Returns the offset that all replicas of the partition have reached. */
        long heldByAll();
    }

    /** A partition response that needs no log read. */
    private record Said(PartitionFetch fetch, Optional<LeaderFetchResult> answer, long heldByAll) implements Part {}

    /** Hot records, known to be near the end of the log. */
    private record Found(HostedPartition hosted, PartitionFetch fetch, PartitionSnapshot snapshot, RecordSlice slice)
            implements Part {
        @Override
        public long heldByAll() {
            return hosted.log().heldByAll();
        }
    }

    /** Cold records, for which even the lookup may block on disk. */
    private record Cold(HostedPartition hosted, PartitionFetch fetch, PartitionSnapshot snapshot, int maxBytes)
            implements Part {
        @Override
        public long heldByAll() {
            return hosted.log().heldByAll();
        }
    }

    /** Returns an upper bound on the record bytes. A cold read counts as the maximum that it may return. */
    int sizeBytes() {
        return bytes;
    }

    boolean hasRoom() {
        return bytes < maxBytes;
    }

    /** Returns whether encoding may block on disk. */
    boolean isCold() {
        return cold;
    }

    void notLeading(PartitionFetch fetch) {
        say(fetch, Optional.empty());
    }

    void say(PartitionFetch fetch, Optional<LeaderFetchResult> answer) {
        parts.add(new Said(fetch, answer, 0));
    }

    /** Adds a high watermark and log start offset update. */
    void news(HostedPartition hosted, PartitionFetch fetch, PartitionSnapshot snapshot) {
        parts.add(new Said(
                fetch,
                Optional.of(new LeaderFetchResult.Records(
                        fetch.point(),
                        snapshot.highWatermark().offset(),
                        snapshot.logStartOffset(),
                        ByteBuffer.allocate(0))),
                hosted.log().heldByAll()));
    }

    /** Adds records starting at the fetch offset. Returns false if the first batch does not fit. */
    boolean read(HostedPartition hosted, PartitionFetch fetch, PartitionSnapshot snapshot) {
        int room = maxBytes - bytes;
        if (!hosted.log().isHot(fetch.fetchOffset())) {
            parts.add(new Cold(hosted, fetch, snapshot, room));
            cold = true;
            bytes = maxBytes; // The size is unknown until the lookup, so treat the response as full.
            return true;
        }
        Optional<RecordSlice> slice = open(hosted, fetch, snapshot, room, bytes == 0);
        if (slice.isEmpty()) {
            notLeading(fetch);
            return true;
        }
        if (slice.get().sizeBytes() == 0) {
            return false;
        }
        parts.add(new Found(hosted, fetch, snapshot, slice.get()));
        bytes += slice.get().sizeBytes();
        return true;
    }

    /**
     * Returns empty if the log cannot currently be read at that offset. The follower then gets a not-leader response
     * and retries.
     */
    private static Optional<RecordSlice> open(
            HostedPartition hosted, PartitionFetch fetch, PartitionSnapshot snapshot, int room, boolean minOneBatch) {
        try {
            Outcome<RecordSlice> slice = hosted.log().read(fetch.fetchOffset(), room, snapshot.logEnd(), minOneBatch);
            return slice instanceof Outcome.Done<RecordSlice> done ? Optional.of(done.value()) : Optional.empty();
        } catch (IOException failure) {
            log.warn(
                    "{}: failed to read at offset {} for a follower: {}",
                    hosted.topicPartition(),
                    fetch.fetchOffset(),
                    failure.toString());
            return Optional.empty();
        }
    }

    // ---- encoding

    /** Encodes the response. Large slices pass to the message, and the rest are released. */
    OutgoingMessage encode() {
        List<OutgoingMessage.Part> message = new ArrayList<>();
        boolean whole = false;
        try {
            ByteBuffer out = ReplicaMessages.beginReply(Math.toIntExact(capacity()));
            int cut = 0;
            for (Part part : parts) {
                if (part instanceof Found found && !copied(found.slice())) {
                    putHead(out, found);
                    message.add(new OutgoingMessage.Bytes(out.slice(cut, out.position() - cut)));
                    message.add(new OutgoingMessage.Records(found.slice()));
                    cut = out.position();
                } else {
                    put(out, part);
                }
            }
            for (Part part : parts) {
                ReplicaMessages.putHeldByAll(out, part.heldByAll());
            }
            ReplicaMessages.finish(out, parts.size());
            if (out.limit() > cut) {
                message.add(new OutgoingMessage.Bytes(out.slice(cut, out.limit() - cut)));
            }
            whole = true;
            return new OutgoingMessage(message);
        } finally {
            if (!whole) {
                parts.forEach(ReplicaResponseBuilder::close);
            }
        }
    }

    /** Looks up the cold records, and returns the buffer size needed, excluding slices that are not copied. */
    private long capacity() {
        long capacity = ReplicaMessages.REPLY_HEAD_BYTES;
        for (int i = 0; i < parts.size(); i++) {
            if (parts.get(i) instanceof Cold late) {
                parts.set(i, found(late));
            }
            capacity += ReplicaMessages.ANSWER_BYTES;
            if (parts.get(i) instanceof Found found && copied(found.slice())) {
                capacity += found.slice().sizeBytes();
            }
        }
        return capacity;
    }

    private boolean copied(RecordSlice slice) {
        return cold || slice.sizeBytes() <= COPIED_BYTES_MAX;
    }

    private static Part found(Cold late) {
        Optional<RecordSlice> slice = open(late.hosted(), late.fetch(), late.snapshot(), late.maxBytes(), true);
        return slice.isPresent() && slice.get().sizeBytes() > 0
                ? new Found(late.hosted(), late.fetch(), late.snapshot(), slice.get())
                : new Said(late.fetch(), Optional.empty(), 0);
    }

    private static void putHead(ByteBuffer out, Found found) {
        PartitionSnapshot snapshot = found.snapshot();
        ReplicaMessages.putRecords(
                out,
                found.fetch(),
                snapshot.highWatermark().offset(),
                snapshot.logStartOffset(),
                found.slice().sizeBytes());
    }

    private static void put(ByteBuffer out, Part part) {
        if (part instanceof Said said) {
            ReplicaMessages.put(out, said.fetch(), said.answer());
        } else if (part instanceof Found found) {
            put(out, found);
        }
    }

    private static void put(ByteBuffer out, Found found) {
        int head = out.position();
        int sizeBytes = found.slice().sizeBytes();
        try (RecordSlice slice = found.slice()) {
            putHead(out, found);
            copy(slice, out.slice(out.position(), sizeBytes));
            out.position(out.position() + sizeBytes);
        } catch (IOException failure) {
            log.warn("{}: failed to read for a follower: {}", found.hosted().topicPartition(), failure.toString());
            ReplicaMessages.put(out.position(head), found.fetch(), Optional.empty());
        }
    }

    private static void copy(RecordSlice slice, ByteBuffer out) throws IOException {
        while (out.hasRemaining()) {
            if (slice.read(out, out.position()) <= 0) {
                throw new IOException("the log ends before the end of the requested range");
            }
        }
    }

    private static void close(Part part) {
        if (part instanceof Found found) {
            found.slice().close();
        }
    }
}
