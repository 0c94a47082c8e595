package io.millrace.http.stream;

import io.millrace.common.text.UnreadableTextException;
import io.millrace.common.text.Utf8Transcoder;
import io.millrace.http.BodyCharset;
import io.millrace.http.HttpMemory;
import io.millrace.http.MediaTypes;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.StreamRoute;
import io.millrace.http.records.EmbeddedFormat;
import io.millrace.http.records.ExpiryCheck;
import io.millrace.http.records.IncomingRecord;
import io.millrace.http.records.RecordParser;
import io.millrace.http.records.RecordProducer;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.Optional;

/**
 * A streaming produce request in JSON Lines, with one record per line. The response has one line per record, in order,
 * and is written while more input arrives.
 *
 * <p>Owned by the request's event loop. One group of lines is in flight while the next one fills, so that no
 * group overtakes one that is resent to a new leader. Reading from the client pauses when that group is full,
 * and while the client is not reading the response.
 */
final class BulkProduce {
    private static final int MAX_GROUPS = 2;

    private final HttpServerRequest request;
    private final HttpServerResponse response;
    private final RecordProducer producer;
    private final TopicRegistration topic;
    private final ExpiryCheck expiry;
    private final EmbeddedFormat format;
    private final HttpMemory memory;
    private final int maxLineBytes;
    private final LineSplitter splitter;
    private final Utf8Transcoder text;
    private boolean inFlight;
    private LineGroup currentGroup = new LineGroup();
    /** Whether any line has produced a result. */
    private boolean hasResults;

    private boolean inputEnded;
    private boolean closed;
    private boolean released;

    BulkProduce(
            HttpServerRequest request,
            RecordProducer producer,
            TopicRegistration topic,
            ExpiryCheck expiry,
            EmbeddedFormat format,
            HttpMemory memory,
            int maxLineBytes) {
        this.request = request;
        this.response = request.response();
        this.producer = producer;
        this.topic = topic;
        this.expiry = expiry;
        this.format = format;
        this.memory = memory;
        this.maxLineBytes = maxLineBytes;
        this.splitter = new LineSplitter(maxLineBytes);
        this.text = Utf8Transcoder.ofText(BodyCharset.of(request.getHeader("Content-Type")));
    }

    /** Returns the memory that a stream may hold: its groups and one partial line. */
    static int reservedBytes(int maxLineBytes) {
        return MAX_GROUPS * LineGroup.FULL_BYTES + maxLineBytes;
    }

    /** Starts handling the request. The reserved memory is released when the stream ends. */
    void begin(int reservedBytes) {
        StreamRoute.begin(response, MediaTypes.NDJSON);
        response.drainHandler(drained -> applyBackpressure());
        response.exceptionHandler(broken -> closed = true);
        request.exceptionHandler(broken -> closed = true);
        request.handler(this::read).endHandler(end -> finish());
        response.endHandler(end -> release(reservedBytes));
        response.closeHandler(gone -> release(reservedBytes));
    }

    /** Called when the response ends or the connection closes, and possibly for both. */
    private void release(int reservedBytes) {
        closed = true;
        if (!released) {
            released = true;
            memory.release(reservedBytes);
        }
    }

    private void read(Buffer chunk) {
        if (inputEnded || closed) {
            return;
        }
        try {
            if (!splitter.feed(text.next(chunk.getBytes()), this::line)) {
                abort(
                        ProblemCode.RECORD_TOO_LARGE,
                        "A line is longer than " + maxLineBytes + " bytes. The rest of the request body is ignored.");
                return;
            }
        } catch (UnreadableTextException unreadable) {
            abort(unreadable);
            return;
        }
        if (!inFlight) {
            send(); // A client that awaits each result before its next line gets it promptly. Under load, groups grow
            // instead.
        }
        applyBackpressure();
    }

    /** Stops accepting input because the client is no longer authorized to write. */
    void abortUnauthorized(String why) {
        if (!inputEnded && !closed) {
            abort(ProblemCode.NOT_ALLOWED, why);
        }
    }

    private void abort(UnreadableTextException unreadable) {
        abort(ProblemCode.BAD_REQUEST, "Failed to read the rest of the request body: " + unreadable.getMessage() + ".");
    }

    /** Stops reading. Earlier lines are still produced and acknowledged. */
    private void abort(ProblemCode code, String detail) {
        hasResults = true;
        currentGroup.add(new Problem(code, detail));
        inputEnded = true;
        send();
    }

    private void line(byte[] bytes, int from, int length, long number) {
        hasResults = true;
        try {
            IncomingRecord record = RecordParser.line(bytes, from, length, format, number);
            Optional<Problem> expired = expiry.problemWith(record);
            if (expired.isPresent()) {
                currentGroup.add(expired.get());
            } else {
                currentGroup.add(record, length);
            }
        } catch (RequestRejectedException refused) {
            currentGroup.add(refused.problem());
        }
        if (currentGroup.isFull()) {
            send();
        }
    }

    private void finish() {
        if (!inputEnded) {
            inputEnded = true;
            try {
                splitter.feed(text.end(), this::line);
                splitter.end(this::line);
            } catch (UnreadableTextException unreadable) {
                abort(unreadable);
            }
        }
        if (!hasResults && currentGroup.isEmpty() && !closed) {
            rejectEmptyBody();
            return;
        }
        advance();
    }

    /** A body without lines is a client error. No part of the response has been written yet. */
    private void rejectEmptyBody() {
        closed = true;
        Problem problem = new Problem(
                ProblemCode.UNPROCESSABLE,
                "The request body contains no records. Send NDJSON with one record per line.");
        response.setStatusCode(problem.code().status())
                .putHeader("Content-Type", Problem.MEDIA_TYPE)
                .end(problem.toReply().body());
    }

    private void send() {
        if (inFlight || currentGroup.isEmpty() || closed) {
            return;
        }
        LineGroup group = currentGroup;
        currentGroup = new LineGroup();
        inFlight = true;
        group.produceTo(producer, topic).onComplete(done -> {
            inFlight = false;
            if (!closed) {
                response.write(group.resultLines());
            }
            advance();
        });
    }

    /** Sends the next group, or ends the response after the last one. */
    private void advance() {
        send();
        if (!inFlight && inputEnded && !closed) {
            closed = true;
            response.end();
        }
        applyBackpressure();
    }

    private void applyBackpressure() {
        if (closed || inputEnded) {
            return;
        }
        if (currentGroup.isFull() || response.writeQueueFull()) {
            request.pause();
        } else {
            request.resume();
        }
    }
}
