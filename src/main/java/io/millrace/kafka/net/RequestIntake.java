package io.millrace.kafka.net;

import io.millrace.kafka.net.memory.MemoryLanes;
import io.millrace.kafka.net.memory.MemoryPool;
import io.millrace.kafka.net.memory.NetworkMemory;
import io.millrace.kafka.net.memory.RequestMemory;
import io.millrace.kafka.net.memory.Reservation;
import io.millrace.kafka.protocol.FrameAssembler;
import io.millrace.kafka.protocol.RequestDecoder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/**
 * Turns the bytes of one connection into request frames, within the broker's {@link RequestMemory}. Confined to the
 * connection's event loop.
 *
 * <p>After its first kilobyte, a frame is read only when memory for all of it is reserved. Partly read frames therefore
 * never wait for each other. A frame that arrives slowly while other connections wait releases its reservation and
 * continues in the spool file, chunk by chunk. Once complete, it is loaded under a new reservation. A frame that exceeds a
 * limit is discarded as it arrives, except for its first bytes.
 */
final class RequestIntake {
    /**
     * A connection's only in-flight request needs no reservation up to this size, which is included in the cost of a
     * connection.
     */
    private static final int FREE_FRAME_BYTES = 512;

    /** The first bytes of a frame that must arrive before memory is reserved for it. A claimed length alone reserves nothing. */
    private static final int MIN_BYTES_TO_RESERVE = 1 << 10;

    private static final int HEAD_BYTES = Integer.BYTES + Short.BYTES;
    private static final int CHUNK_BYTES = 256 << 10;
    private static final int MIN_TLS_READ_BYTES = 4 << 10;

    /** A frame is slow if less than this fraction of it arrives between two checks. */
    private static final int SLOW_DIVISOR = 8;

    /** Produce requests above this size can name enough partitions for their heap to matter. */
    private static final int WIDE_FRAME_BYTES = 2 << 10;

    private final NetworkMemory memory;
    private final RequestMemory requests;
    private final ByteBufAllocator allocator;
    private final FrameAssembler frames;
    private final ConnectionBudget budget;
    private final Executor eventLoop;
    private final Listener listener;
    private final Reservation reservation;
    private final Reservation appendsReservation;

    /** The size of the current frame with its length field; 0 until its head has arrived. */
    private int frameBytes;

    private short apiKey;
    private @Nullable DiscardedFrame discarded;
    private @Nullable SpooledFrame spooled;
    private @Nullable ByteBuf loaded;

    /** The bytes of the current frame or piece at the last check; -1 before the first. */
    private int checkedBytes = -1;

    private int bufferedBytes;
    private boolean closed;

    /** The callbacks from the intake to its connection. */
    interface Listener {
        /** Called when a wait for memory begins. */
        void onMemoryWait();

        /** Called when a wait for memory or for the disk ends. */
        void onResume();

        /** Called when the stream cannot be read any further. */
        void reject(String reason);

        /** Returns the reason why this client may not currently send a frame of this length, if any. */
        Optional<String> lengthViolation(int length);
    }

    RequestIntake(
            NetworkMemory memory,
            ByteBufAllocator allocator,
            int maxFrameBytes,
            ConnectionBudget budget,
            Executor eventLoop,
            Listener listener) {
        this.memory = memory;
        this.requests = memory.requests();
        this.allocator = allocator;
        this.budget = budget;
        this.eventLoop = eventLoop;
        this.listener = listener;
        this.reservation = new Reservation(eventLoop, listener::onMemoryWait, listener::onResume);
        this.appendsReservation = new Reservation(eventLoop, listener::onMemoryWait, this::appendsFreed);
        this.frames = new FrameAssembler(allocator, maxFrameBytes, this::mustSaveMemory);
    }

    private boolean mustSaveMemory() {
        return isWaiting() || requests.isLowOnBuffers();
    }

    /** Space for the next read of a plaintext socket. */
    ByteBuf window() {
        return frames.window();
    }

    /** The most bytes to read from a TLS socket at once. Whatever is read gets decrypted, and must be held. */
    int maxTlsReadBytes() {
        if (!requests.isLowOnBuffers()) {
            return Integer.MAX_VALUE;
        }
        return Math.max(MIN_TLS_READ_BYTES, reservation.isHeld() ? expectedBytes() - frames.pendingBytes() : 0);
    }

    /** Takes ownership of received bytes. */
    void received(ByteBuf bytes) {
        frames.received(bytes);
    }

    /** Whether the socket must not be read until {@link Listener#onResume}. */
    boolean isWaiting() {
        return reservation.isWaiting() || appendsReservation.isWaiting() || (spooled != null && spooled.isBusy());
    }

    /** The next frame without its length field, or null. The caller releases it, and calls {@link #transferReservation} or {@link #releaseReservation}. */
    @Nullable
    ByteBuf next() {
        if (closed || isWaiting() || (frameBytes == 0 && !readHead())) {
            return null;
        }
        if (discarded != null) {
            return discarded.discard(frames) ? taken(discarded.start()) : null;
        }
        return spooled != null ? nextSpooled(spooled) : nextInMemory();
    }

    /** The limit that the last frame exceeds, if any. Such a frame has only its first bytes. */
    Optional<String> violatedLimit() {
        return discarded == null ? Optional.empty() : Optional.of(discarded.reason());
    }

    private boolean readHead() {
        Optional<String> violation = frames.lengthViolation();
        if (violation.isEmpty()) {
            if (frames.pendingBytes() < HEAD_BYTES && !frames.hasFrame()) {
                return false;
            }
            apiKey = frames.nextApiKey();
            violation = listener.lengthViolation(frames.nextLength());
        }
        if (violation.isPresent()) {
            listener.reject(violation.get());
            return false;
        }
        frameBytes = Integer.BYTES + frames.nextLength();
        Optional<String> tooLong = lengthViolation(frames.nextLength());
        if (tooLong.isPresent() && !ApiKeys.hasId(apiKey)) {
            listener.reject("unknown API key " + apiKey);
            return false;
        }
        discarded = tooLong.isPresent() ? new DiscardedFrame(frameBytes, tooLong.get()) : null;
        return true;
    }

    private Optional<String> lengthViolation(int length) {
        if (!isProduce()) {
            return RequestDecoder.lengthViolation(apiKey, length);
        }
        return length <= requests.maxFrameBytes()
                ? Optional.empty()
                : Optional.of("A produce request of " + length
                        + " bytes exceeds the limit, which is twice queued.max.request.bytes="
                        + requests.records().limitBytes()
                        + ". Send smaller requests (max.request.size), or increase queued.max.request.bytes and the"
                        + " JVM's direct memory.");
    }

    private @Nullable ByteBuf nextInMemory() {
        boolean complete = frames.hasFrame();
        if (!complete && frames.pendingBytes() < MIN_BYTES_TO_RESERVE) {
            return null;
        }
        boolean free = frameBytes <= FREE_FRAME_BYTES && budget.isIdle();
        if (!free && !reservation.tryReserve(lanes(), costBytes())) {
            // Otherwise a frame that needs most of the pool would drain it before the client has shown that it will
            // send the rest.
            if (!complete && costBytes() > lanes().limitBytes() / 2) {
                spool();
                return null;
            }
            if (!reservation.reserve(lanes(), costBytes())) {
                return null;
            }
        }
        if (!complete) {
            frames.expect(frameBytes);
            return null;
        }
        return mayDecode() ? taken(frames.takeFrame()) : null;
    }

    private @Nullable ByteBuf nextSpooled(SpooledFrame frame) {
        if (frame.missingBytes() > 0) {
            int pieceBytes = expectedBytes();
            if (frames.pendingBytes() >= pieceBytes) {
                writeChunk(frame, pieceBytes);
            } else if (frames.pendingBytes() > 0 && reservation.reserve(requests.records(), pieceBytes)) {
                frames.expect(pieceBytes);
            }
            return null;
        }
        ByteBuf complete = loaded;
        if (complete == null && reservation.reserve(lanes(), costBytes())) {
            loaded = allocator.directBuffer(frameBytes).writerIndex(frameBytes);
            frame.load(loaded);
        }
        if (complete == null || !mayDecode()) {
            return null;
        }
        frame.delete();
        spooled = null;
        loaded = null;
        return taken(complete.skipBytes(Integer.BYTES));
    }

    /** The heap of a produce request is known only after decoding, so none is decoded while earlier ones hold too much. */
    private boolean mayDecode() {
        MemoryPool appends = requests.appends();
        if (!isProduce() || frameBytes <= WIDE_FRAME_BYTES || appends.usedBytes() < appends.limitBytes()) {
            return true;
        }
        boolean free = appendsReservation.reserve(appends, 1);
        if (free) {
            appendsReservation.release();
        }
        return free;
    }

    private void appendsFreed() {
        appendsReservation.release();
        listener.onResume();
    }

    private ByteBuf taken(ByteBuf frame) {
        frameBytes = 0;
        checkedBytes = -1;
        return frame;
    }

    /** Passes the reservation of the last frame to its request. */
    void transferReservation(Exchange exchange) {
        if (reservation.isHeld()) {
            long bytes = reservation.heldBytes();
            exchange.adoptReservation(reservation.detach(), bytes);
        }
    }

    /** Releases the reservation of the last frame, which was not a request. */
    void releaseReservation() {
        reservation.release();
    }

    /** Whether memory is reserved for the current frame. That frame must be taken even if the connection takes no others. */
    boolean holdsReservation() {
        return reservation.isHeld();
    }

    /** Spools the current frame if it holds memory and hardly grows. Called periodically while other connections wait. */
    void yieldIfSlow() {
        int pendingBytes = frames.pendingBytes();
        boolean arriving = frameBytes > 0 && reservation.isHeld() && !isWaiting() && loaded == null;
        if (!arriving || pendingBytes == 0 || pendingBytes >= expectedBytes()) {
            return;
        }
        if (checkedBytes < 0 || pendingBytes - checkedBytes > expectedBytes() / SLOW_DIVISOR) {
            checkedBytes = pendingBytes;
        } else if (spooled == null) {
            spool();
        } else {
            writeChunk(spooled, pendingBytes);
        }
    }

    private void spool() {
        spooled = new SpooledFrame(memory, eventLoop, frameBytes, this::onSpoolComplete);
        writeChunk(spooled, frames.pendingBytes());
    }

    private void writeChunk(SpooledFrame frame, int pieceBytes) {
        checkedBytes = -1;
        frame.append(frames.takePart(pieceBytes));
    }

    private void onSpoolComplete(@Nullable IOException failure) {
        if (loaded == null) {
            reservation.release();
        }
        if (failure != null && !closed) {
            listener.reject("an incomplete request of " + frameBytes
                    + " bytes cannot be buffered while other clients are waiting for memory: " + failure.getMessage());
        } else {
            listener.onResume();
        }
    }

    /** The bytes that the current reservation is for: the frame, or its next piece. */
    private int expectedBytes() {
        return spooled == null ? frameBytes : Math.min(spooled.missingBytes(), CHUNK_BYTES);
    }

    private boolean isProduce() {
        return apiKey == ApiKeys.PRODUCE.id;
    }

    private MemoryLanes lanes() {
        return isProduce() ? requests.records() : requests.decoded();
    }

    /** No request needs all the heap for decoded requests, because parked ones can hold a part of it for minutes. */
    private long costBytes() {
        long bytes = RequestCost.of(apiKey, frameBytes - Integer.BYTES);
        return isProduce() ? bytes : Math.min(bytes, requests.decoded().limitBytes() / 2);
    }

    /** Frees the read buffer if it is not needed, and reports the remaining size to the broker-wide accounting. */
    void trim() {
        if (reservation.isHeld()) {
            frames.trim();
        } else {
            frames.shrink();
        }
        int heldBytes = (int) Math.max(0, frames.directBytes() - reservation.heldBytes());
        if (heldBytes != bufferedBytes) {
            requests.addBufferedBytes(heldBytes - bufferedBytes);
            bufferedBytes = heldBytes;
        }
    }

    /** Releases all resources after the connection has closed. */
    void close() {
        closed = true;
        frames.release();
        reservation.release();
        appendsReservation.release();
        if (spooled != null) {
            spooled.delete();
        }
        if (loaded != null) {
            loaded.release();
            loaded = null;
        }
        trim();
    }
}
