package io.millrace.kafka.net.replica;

import io.millrace.log.record.RecordSlice;
import io.millrace.partition.replication.OutgoingMessage;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.Callable;
import java.util.function.Function;

/**
 * A response that a follower pulls over the event bus, one chunk at a time. Records stay in their files until their
 * chunk is requested, so a large batch is never on the leader's heap as a whole.
 *
 * <p>Confined to the server's context, except that a worker copies the chunks of a response that has file slices. At
 * most one chunk is being copied at a time.
 */
final class ChunkedResponse {
    /** A full response of 256 KB and its headers takes two chunks. */
    static final int CHUNK_BYTES = 136 << 10;

    private final OutgoingMessage message;
    private final int sizeBytes;
    private final boolean readsFiles;
    private int nextOffset;
    private Future<Buffer> lastChunk = Future.succeededFuture();

    /** Takes ownership of the message. */
    ChunkedResponse(OutgoingMessage message) {
        this.message = message;
        this.sizeBytes = Math.toIntExact(message.sizeBytes());
        this.readsFiles = message.parts().stream().anyMatch(OutgoingMessage.Records.class::isInstance);
    }

    /** Returns whether the next chunk starts at this offset and may be requested now. */
    boolean continuesAt(int offset) {
        return offset == nextOffset && lastChunk.succeeded();
    }

    /** Returns whether the last chunk has been requested. */
    boolean isExhausted() {
        return nextOffset == sizeBytes;
    }

    /**
     * Returns the reply that carries the next chunk.
     *
     * @param worker runs a task that may block on disk
     */
    Future<Buffer> nextChunk(Function<Callable<Buffer>, Future<Buffer>> worker) {
        int from = nextOffset;
        int length = Math.min(CHUNK_BYTES, sizeBytes - from);
        nextOffset += length;
        lastChunk = readsFiles ? worker.apply(() -> copy(from, length)) : copyNow(from, length);
        return lastChunk;
    }

    private Future<Buffer> copyNow(int from, int length) {
        try {
            return Future.succeededFuture(copy(from, length));
        } catch (IOException failure) {
            return Future.failedFuture(failure);
        }
    }

    private Buffer copy(int from, int length) throws IOException {
        ByteBuffer out =
                ByteBuffer.allocate(BusRequest.REPLY_HEADER_BYTES + length).putInt(sizeBytes);
        int skip = from;
        for (OutgoingMessage.Part part : message.parts()) {
            int count = Math.min(part.sizeBytes() - skip, out.remaining());
            if (count > 0) {
                copy(part, skip, out.slice(out.position(), count));
                out.position(out.position() + count);
            }
            skip = Math.max(0, skip - part.sizeBytes());
        }
        return Buffer.buffer(out.array());
    }

    private static void copy(OutgoingMessage.Part part, int from, ByteBuffer out) throws IOException {
        if (part instanceof OutgoingMessage.Bytes memory) {
            out.put(memory.bytes().slice(memory.bytes().position() + from, out.remaining()));
            return;
        }
        RecordSlice slice = ((OutgoingMessage.Records) part).slice();
        while (out.hasRemaining()) {
            if (slice.read(out, from + out.position()) <= 0) {
                throw new EOFException("the log ends before the end of the requested range");
            }
        }
    }

    /** Closes the file slices as soon as no worker is reading them. Call exactly once. */
    void release() {
        lastChunk.onComplete(copied -> message.release());
    }
}
