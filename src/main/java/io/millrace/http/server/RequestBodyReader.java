package io.millrace.http.server;

import io.millrace.http.HttpMemory;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.json.JsonElements;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads one request body into memory, subject to a size limit, the broker's HTTP memory limit and a timeout. Owned by
 * the request's event loop. Invariant: all reserved memory is returned by {@link #release}, which is called when the
 * response ends.
 */
final class RequestBodyReader {
    private static final long TIMEOUT_MS = 30_000;
    private static final int MIN_CHUNK_BYTES = 1 << 10;

    /** What one JSON name or value can take as a tree, as a bound record, and in the handler's work on it. */
    private static final long ELEMENT_BYTES = 256;

    private final Vertx vertx;
    private final HttpServerRequest request;
    private final HttpMemory.Reservation memory;
    private final int maxBytes;
    private final Promise<Buffer> read = Promise.promise();

    /** Concatenated at the end, because a growing buffer could use twice the memory accounted for. */
    private final List<Buffer> chunks = new ArrayList<>();

    private int receivedBytes;

    RequestBodyReader(Vertx vertx, HttpServerRequest request, HttpMemory memory, int maxBytes) {
        this.vertx = vertx;
        this.request = request;
        this.memory = memory.newReservation();
        this.maxBytes = maxBytes;
    }

    /**
     * Returns the whole body. Fails with {@link RequestRejectedException} if it is too large or too slow, or if no memory is
     * available.
     */
    Future<Buffer> read() {
        String length = request.getHeader(HttpHeaders.CONTENT_LENGTH);
        if (length != null && isAbove(length, maxBytes)) {
            return Future.failedFuture(new RequestRejectedException(tooLarge()));
        }
        long timer = vertx.setTimer(
                TIMEOUT_MS,
                expired -> reject(new Problem(
                        ProblemCode.BODY_TOO_SLOW,
                        "The complete request body was not received within " + TIMEOUT_MS / 1000 + " s.")));
        request.exceptionHandler(broken -> reject(new Problem(
                        ProblemCode.BAD_REQUEST,
                        "The request body is truncated or has invalid HTTP framing: " + broken.getMessage())))
                .endHandler(end -> complete())
                .handler(this::append);
        return read.future().onComplete(done -> vertx.cancelTimer(timer));
    }

    private static boolean isAbove(String length, int limit) {
        try {
            return Long.parseLong(length) > limit;
        } catch (NumberFormatException invalid) {
            return false; // The received bytes are counted too.
        }
    }

    private Problem tooLarge() {
        return new Problem(
                ProblemCode.BODY_TOO_LARGE,
                "The request body is larger than http.max.body.bytes (" + maxBytes
                        + "). Split it into several requests. POST /topics/{topic} also accepts NDJSON of any length.");
    }

    private void append(Buffer chunk) {
        if (read.future().isComplete()) {
            return; // Already rejected, so the rest is discarded.
        }
        receivedBytes += chunk.length();
        if (receivedBytes > maxBytes) {
            reject(tooLarge());
        } else if (reserve(chunk.length())) {
            keep(chunk);
        }
    }

    private boolean reserve(long bytes) {
        boolean reserved = memory.tryGrow(bytes);
        if (!reserved) {
            reject(memory.canEverGrow(bytes) ? HttpMemory.exhaustedError() : HttpMemory.bodyTooLargeError());
        }
        return reserved;
    }

    /** Tiny chunks are merged, because each would cost more in objects than in bytes. */
    private void keep(Buffer chunk) {
        Buffer last = chunks.isEmpty() ? null : chunks.get(chunks.size() - 1);
        if (last != null && last.length() < MIN_CHUNK_BYTES) {
            last.appendBuffer(chunk);
        } else {
            chunks.add(chunk.length() < MIN_CHUNK_BYTES ? Buffer.buffer().appendBuffer(chunk) : chunk);
        }
    }

    private void complete() {
        if (read.future().isComplete()
                || (receivedBytes > 0 && !reserve((HttpMemory.BODY_COPIES - 1L) * receivedBytes))) {
            return;
        }
        Buffer body = Buffer.buffer(receivedBytes);
        chunks.forEach(body::appendBuffer);
        chunks.clear();
        read.complete(body);
    }

    /**
     * Reserves the heap for parsing a body into objects, which can take a hundred times its size.
     *
     * @throws RequestRejectedException if not enough memory is available
     */
    void reserveForParsing(Buffer json) {
        if (json.length() > HttpMemory.SMALL_BYTES) {
            memory.grow(
                    ELEMENT_BYTES * JsonElements.count(ByteBuffer.wrap(json.getBytes())),
                    HttpMemory::bodyTooLargeError);
        }
    }

    private void reject(Problem problem) {
        chunks.clear();
        read.tryFail(new RequestRejectedException(problem));
    }

    /** Releases the reserved memory. */
    void release() {
        memory.close();
    }
}
