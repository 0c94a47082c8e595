package io.millrace.feature.tiering.s3;

import io.millrace.common.file.FileRanges;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.internal.buffer.BufferInternal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;

/**
 * Streams files through direct buffers, one part at a time, with backpressure from the socket. Vert.x's file API would
 * copy each byte three more times, twice into new arrays. Thread-safe because its queue is; a buffer belongs to one
 * request at a time.
 */
final class FileBodySender {
    /** Large, because each part costs thread handoffs. */
    private static final int CHUNK_BYTES = 1 << 20;

    private final Vertx vertx;
    private final Queue<ByteBuffer> free;

    /** Creates a sender for the given number of concurrent requests. */
    FileBodySender(Vertx vertx, int requests) {
        this.vertx = vertx;
        this.free = new ArrayBlockingQueue<>(requests);
    }

    /** Sends the body and ends the request. Fails with {@link UncheckedIOException} if the file cannot be read. */
    Future<Void> send(ObjectBody body, HttpClientRequest request) {
        if (body.fileBytes() == 0) {
            return request.end(body.tail());
        }
        ByteBuffer used = free.poll();
        ByteBuffer room = used == null ? ByteBuffer.allocateDirect(CHUNK_BYTES) : used;
        Promise<Void> through = Promise.promise();
        sendFrom(0, body, room, request, through);
        return through.future().andThen(done -> free.offer(room)).compose(sent -> request.end(body.tail()));
    }

    private void sendFrom(
            long from, ObjectBody body, ByteBuffer room, HttpClientRequest request, Promise<Void> through) {
        int length = (int) Math.min(CHUNK_BYTES, body.fileBytes() - from);
        if (length == 0) {
            through.complete();
            return;
        }
        vertx.executeBlocking(() -> read(body, from, room.clear().limit(length)), false)
                .compose(piece -> request.write(BufferInternal.buffer(Unpooled.wrappedBuffer(piece))))
                .onSuccess(written -> sendFrom(from + length, body, room, request, through))
                .onFailure(through::fail);
    }

    private static ByteBuffer read(ObjectBody body, long from, ByteBuffer into) {
        try {
            FileRanges.read(body.file(), body.position() + from, into);
            return into.flip();
        } catch (IOException unreadable) {
            throw new UncheckedIOException("Failed to read " + body.file() + ": " + unreadable, unreadable);
        }
    }
}
