package io.millrace.partition.replication;

import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.log.producer.DeletedRequests;
import io.millrace.partition.replica.FetchPoint;
import io.millrace.partition.role.LeaderFetchResult;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * The codec for replica fetch requests and responses. Stateless. All numbers are big endian, and both messages start
 * with the version. A new field must go at the end, where the previous release ignores it.
 *
 * <pre>
 *   request: version 1, followerId 4, brokerEpoch 8, sessionId 8, sequence 4, maxBytes 4, maxWaitMs 4, count 4, fetches, log starts
 *     fetch: topicId 16, partition 4, point 16, acknowledgedEnd 8, highWatermark 8, wanted 1
 *     log starts: logStart 8 for each fetch, in order
 *   response: version 1, status 1, count 4, partitions, fully replicated offsets, tombstone watermarks, requests
 *     partition: topicId 16, partition 4, kind 1, point 16, then by kind
 *       records: highWatermark 8, logStartOffset 8, length 4, batches    diverging: epoch 4, endOffset 8
 *       out of range: logStartOffset 8, logEndOffset 8                   not leader: nothing
 *     fully replicated offsets, tombstone watermarks: offset 8 for each partition, in order
 *     requests: index of the partition 4, length 4, snapshot entries, for each one out of range that has any
 *   point: leaderEpoch 4, fetchOffset 8, lastFetchedEpoch 4
 * </pre>
 */
final class ReplicaMessages {
    static final byte VERSION = 1;

    static final int RESPONSE_HEADER_BYTES = 6;

    /** The size of one partition's entry in a response, excluding records. */
    static final int PARTITION_ENTRY_BYTES = 37 + 20 + 8 + 8;

    static final int REQUESTS_HEADER_BYTES = 8;

    private static final int MIN_PARTITION_ENTRY_BYTES = 37;

    private static final int REQUEST_HEADER_BYTES = 37;
    private static final int FETCH_BYTES = 53;
    private static final int LOG_START_BYTES = 8;

    private static final byte OK = 0;
    private static final byte UNKNOWN_SESSION = 1;

    private static final byte RECORDS = 0;
    private static final byte DIVERGING = 1;
    private static final byte OUT_OF_RANGE = 2;
    private static final byte NOT_LEADER = 3;

    private ReplicaMessages() {}

    /** Thrown for a message that is corrupt or has an unsupported version. */
    static final class MalformedMessageException extends Exception {
        MalformedMessageException(String message) {
            super(message);
        }
    }

    // ---- requests

    static ByteBuffer encode(ReplicaFetchRequest request) {
        ByteBuffer out = ByteBuffer.allocate(REQUEST_HEADER_BYTES
                + (FETCH_BYTES + LOG_START_BYTES) * request.fetches().size());
        out.put(VERSION).putInt(request.followerId()).putLong(request.brokerEpoch());
        out.putLong(request.sessionId()).putInt(request.sequence());
        out.putInt(request.maxBytes()).putInt(request.maxWaitMs());
        out.putInt(request.fetches().size());
        for (PartitionFetch fetch : request.fetches()) {
            putKey(out, fetch.key());
            putPoint(out, fetch.point());
            out.putLong(fetch.acknowledgedEnd()).putLong(fetch.highWatermark());
            out.put((byte) (fetch.wantsRecords() ? 1 : 0));
        }
        for (PartitionFetch fetch : request.fetches()) {
            out.putLong(fetch.logStart());
        }
        return out.flip();
    }

    static ReplicaFetchRequest decodeRequest(ByteBuffer in) throws MalformedMessageException {
        try {
            checkVersion(in);
            int followerId = in.getInt();
            long brokerEpoch = in.getLong();
            long sessionId = in.getLong();
            int sequence = in.getInt();
            int maxBytes = in.getInt();
            int maxWaitMs = in.getInt();
            int count = count(in, FETCH_BYTES + LOG_START_BYTES);
            List<PartitionFetch> fetches = new ArrayList<>(count);
            int logStarts = in.position() + FETCH_BYTES * count;
            for (int i = 0; i < count; i++) {
                long logStart = in.getLong(logStarts + LOG_START_BYTES * i);
                fetches.add(
                        new PartitionFetch(key(in), point(in), in.getLong(), in.getLong(), logStart, in.get() != 0));
            }
            return new ReplicaFetchRequest(followerId, brokerEpoch, sessionId, sequence, maxBytes, maxWaitMs, fetches);
        } catch (BufferUnderflowException cut) {
            throw new MalformedMessageException("a replica fetch request is truncated");
        }
    }

    // ---- responses

    static ByteBuffer unknownSession() {
        return ByteBuffer.allocate(RESPONSE_HEADER_BYTES)
                .put(VERSION)
                .put(UNKNOWN_SESSION)
                .putInt(0)
                .flip();
    }

    /**
     * Starts a response. Write to it with {@link #putRecords}, {@link #put} and then {@link #putOffsets}, and end it
     * with {@link #finish}.
     */
    static ByteBuffer beginResponse(int capacity) {
        return ByteBuffer.allocate(capacity).put(VERSION).put(OK).putInt(0);
    }

    static ByteBuffer finish(ByteBuffer reply, int count) {
        return reply.putInt(2, count).flip();
    }

    /** Writes the offsets that follow the last partition entry. */
    static <P> void putOffsets(
            ByteBuffer reply,
            List<P> partitions,
            ToLongFunction<P> fullyReplicatedOffset,
            ToLongFunction<P> tombstoneWatermark) {
        for (P partition : partitions) {
            reply.putLong(fullyReplicatedOffset.applyAsLong(partition));
        }
        for (P partition : partitions) {
            reply.putLong(tombstoneWatermark.applyAsLong(partition));
        }
    }

    /** Writes the requests of the partition at an index, after the offsets. */
    static void putRequests(ByteBuffer reply, int index, ByteBuffer requests) {
        reply.putInt(index).putInt(requests.remaining()).put(requests.duplicate());
    }

    /** Writes the header of a partition entry with records. The caller appends {@code length} bytes after it. */
    static void putRecords(ByteBuffer out, PartitionFetch fetch, long highWatermark, long logStart, int length) {
        putEntryHeader(out, fetch, RECORDS);
        out.putLong(highWatermark).putLong(logStart).putInt(length);
    }

    static void put(ByteBuffer out, PartitionFetch fetch, Optional<LeaderFetchResult> readResult) {
        if (readResult.isEmpty()) {
            putEntryHeader(out, fetch, NOT_LEADER);
            return;
        }
        switch (readResult.get()) {
            case LeaderFetchResult.Diverging diverging -> {
                putEntryHeader(out, fetch, DIVERGING);
                out.putInt(diverging.epoch()).putLong(diverging.endOffsetExclusive());
            }
            case LeaderFetchResult.OutOfRange range -> {
                putEntryHeader(out, fetch, OUT_OF_RANGE);
                out.putLong(range.logStartOffset()).putLong(range.logEndOffset());
            }
            case LeaderFetchResult.Records records -> {
                putRecords(out, fetch, records.highWatermark(), records.logStartOffset(), records.sizeBytes());
                out.put(records.records());
            }
        }
    }

    private static void putEntryHeader(ByteBuffer out, PartitionFetch fetch, byte kind) {
        putKey(out, fetch.key());
        putPoint(out.put(kind), fetch.point());
    }

    /**
     * Decodes a response. Its records are views of {@code in}.
     *
     * @return empty if the leader does not know the session
     */
    static Optional<List<PartitionFetchResponse>> decodeResponse(ByteBuffer in) throws MalformedMessageException {
        try {
            checkVersion(in);
            boolean known = in.get() == OK;
            int count = count(in, MIN_PARTITION_ENTRY_BYTES);
            List<PartitionId> keys = new ArrayList<>(count);
            List<Optional<LeaderFetchResult>> results = new ArrayList<>(count);
            for (int i = 0; i < count; i++) {
                keys.add(key(in));
                results.add(readResult(in));
            }
            long[] fullyReplicated = offsets(in, count);
            long[] watermarks = offsets(in, count);
            readRequests(in, results);
            List<PartitionFetchResponse> answers = new ArrayList<>(count);
            for (int i = 0; i < count; i++) {
                Optional<LeaderFetchResult> result = results.get(i);
                if (watermarks[i] != 0 && result.orElse(null) instanceof LeaderFetchResult.Records records) {
                    result = Optional.of(records.withTombstoneWatermark(watermarks[i]));
                }
                answers.add(new PartitionFetchResponse(keys.get(i), result, fullyReplicated[i]));
            }
            return known ? Optional.of(answers) : Optional.empty();
        } catch (BufferUnderflowException cut) {
            throw new MalformedMessageException("a replica fetch response is truncated");
        }
    }

    /** Copies the requests, because a truncation may need them after the message is released. */
    private static void readRequests(ByteBuffer in, List<Optional<LeaderFetchResult>> results)
            throws MalformedMessageException {
        while (in.hasRemaining()) {
            int index = in.getInt();
            ByteBuffer requests = records(in, in.getInt());
            if (index < 0
                    || index >= results.size()
                    || requests.remaining() % DeletedRequests.ENTRY_BYTES != 0
                    || !(results.get(index).orElse(null) instanceof LeaderFetchResult.OutOfRange range)) {
                throw new MalformedMessageException("a replica fetch response has invalid requests for entry " + index);
            }
            results.set(
                    index,
                    Optional.of(new LeaderFetchResult.OutOfRange(
                            range.point(),
                            range.logStartOffset(),
                            range.logEndOffset(),
                            ByteBuffer.allocate(requests.remaining())
                                    .put(requests)
                                    .flip())));
        }
    }

    /** Reads one offset for each partition. */
    private static long[] offsets(ByteBuffer in, int count) {
        long[] offsets = new long[count];
        for (int i = 0; i < count; i++) {
            offsets[i] = in.getLong();
        }
        return offsets;
    }

    private static Optional<LeaderFetchResult> readResult(ByteBuffer in) throws MalformedMessageException {
        byte kind = in.get();
        FetchPoint point = point(in);
        return switch (kind) {
            case RECORDS ->
                Optional.of(new LeaderFetchResult.Records(point, in.getLong(), in.getLong(), records(in, in.getInt())));
            case DIVERGING -> Optional.of(new LeaderFetchResult.Diverging(point, in.getInt(), in.getLong()));
            case OUT_OF_RANGE -> Optional.of(new LeaderFetchResult.OutOfRange(point, in.getLong(), in.getLong()));
            case NOT_LEADER -> Optional.empty();
            default -> throw new MalformedMessageException("a replica fetch response has unknown type " + kind);
        };
    }

    private static ByteBuffer records(ByteBuffer in, int length) throws MalformedMessageException {
        if (length < 0 || length > in.remaining()) {
            throw new MalformedMessageException("a replica fetch response declares " + length
                    + " bytes of records, but " + in.remaining() + " bytes remain");
        }
        ByteBuffer records = in.slice(in.position(), length);
        in.position(in.position() + length);
        return records;
    }

    // ---- common parts

    private static void checkVersion(ByteBuffer in) throws MalformedMessageException {
        byte version = in.get();
        if (version != VERSION) {
            throw new MalformedMessageException(
                    "a replication message has version " + version + ", but this broker supports version " + VERSION
                            + "; run the same version of Millrace on all brokers");
        }
    }

    /**
     * Reads a count and checks it against the remaining bytes, so that a corrupt count cannot cause a large allocation.
     */
    private static int count(ByteBuffer in, int leastBytes) throws MalformedMessageException {
        int count = in.getInt();
        if (count < 0 || (long) count * leastBytes > in.remaining()) {
            throw new MalformedMessageException(
                    "a replication message declares " + count + " entries, but " + in.remaining() + " bytes remain");
        }
        return count;
    }

    private static void putKey(ByteBuffer out, PartitionId key) {
        out.putLong(key.topicId().mostSignificantBits()).putLong(key.topicId().leastSignificantBits());
        out.putInt(key.partition());
    }

    private static void putPoint(ByteBuffer out, FetchPoint point) {
        out.putInt(point.leaderEpoch()).putLong(point.fetchOffset()).putInt(point.lastFetchedEpoch());
    }

    private static FetchPoint point(ByteBuffer in) {
        return new FetchPoint(in.getInt(), in.getLong(), in.getInt());
    }

    private static PartitionId key(ByteBuffer in) {
        return new PartitionId(new TopicId(in.getLong(), in.getLong()), in.getInt());
    }
}
