package io.millrace.protocol;

import io.millrace.common.Invariants;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Cuts the byte stream of one connection into frames: length 4, then that many bytes. The socket reads straight into
 * {@link #window}, and a frame is a slice of the buffer it was read into, so its bytes are copied at most once, and
 * only where a frame crosses the end of a buffer.
 *
 * <p>Confined to the connection's event loop. Memory grows with the bytes that arrived, not with the length that was
 * claimed: an incomplete frame holds at most twice its received bytes, unless a frame of half its size was completed on this
 * connection before, or its owner has reserved it ({@link #expect}). A connection that is silent between frames holds no buffer.
 */
public final class FrameAssembler {
    /** The first bytes of a client that begins with TLS; as a length they are beyond any limit. */
    private static final int TLS_HANDSHAKE = 0x1603;

    private static final int LENGTH_BYTES = 4;
    private static final int MIN_WINDOW_BYTES = 1 << 10;
    private static final int MIN_BUFFER_BYTES = 16 << 10;
    private static final int MAX_FRESH_BUFFER_BYTES = 256 << 10;
    private static final int MAX_TRUSTED_BYTES = 4 << 20;
    private static final int FRAMES_PER_BUFFER = 4;

    /** What a TLS record that crosses the end of a frame can add; without space for it the whole frame would be copied. */
    private static final int TLS_RECORD_BYTES = 16 << 10;

    private static final int MAX_HEAP_BYTES = 2 * TLS_RECORD_BYTES;

    private final ByteBufAllocator allocator;
    private final int maxFrameBytes;
    private final BooleanSupplier lowOnMemory;

    /** The rest of a frame that is taken in parts; 0 if the pending bytes begin with a length field. */
    private int restBytes;

    /** Whether bytes arrive in buffers of their own, as under TLS. */
    private boolean copies;

    /** Bytes read and not yet taken, between its indices; null when there are none. */
    private @Nullable ByteBuf buffer;

    /** The last window handed out; only compared, never touched. */
    private @Nullable ByteBuf window;

    /** Largest recent frame with its length field; decays, so that one large frame is forgotten. */
    private int recentFrameBytes;

    /**
     * Starts without any memory.
     *
     * @param maxFrameBytes largest length a client may claim
     */
    public FrameAssembler(ByteBufAllocator allocator, int maxFrameBytes) {
        this(allocator, maxFrameBytes, () -> false);
    }

    /** The same, with buffers no larger than necessary while {@code lowOnMemory} is true. */
    public FrameAssembler(ByteBufAllocator allocator, int maxFrameBytes, BooleanSupplier lowOnMemory) {
        this.lowOnMemory = lowOnMemory;
        this.allocator = allocator;
        this.maxFrameBytes = maxFrameBytes;
    }

    /** Space for the next read: a buffer without readable bytes that the caller fills and passes to {@link #received}. */
    public ByteBuf window() {
        ByteBuf target = writable(pendingBytes() < LENGTH_BYTES ? MIN_WINDOW_BYTES : 1);
        window = target.retainedSlice(target.writerIndex(), target.writableBytes())
                .writerIndex(0);
        return window;
    }

    /** Takes over bytes that were read, into the window or (under TLS) elsewhere, and releases {@code bytes}. */
    @SuppressWarnings("ReferenceEquality") // Another buffer of the same content is not the window.
    public void received(ByteBuf bytes) {
        try {
            int count = bytes.readableBytes();
            if (bytes == window && buffer != null) {
                buffer.writerIndex(buffer.writerIndex() + count);
            } else {
                copies = true;
                writable(count).writeBytes(bytes);
            }
        } finally {
            window = null;
            bytes.release();
        }
    }

    /** Why the stream cannot be cut any further, when its next length is impossible. */
    public Optional<String> violation() {
        if (pendingBytes() < LENGTH_BYTES) {
            return Optional.empty();
        }
        int length = nextLength();
        if (length >>> 16 == TLS_HANDSHAKE) {
            return Optional.of("the client uses TLS, but this listener expects plaintext");
        }
        if (length < 0) {
            return Optional.of("the frame length " + length + " is negative");
        }
        return length > maxFrameBytes
                ? Optional.of(
                        "a frame of " + length + " bytes is larger than socket.request.max.bytes=" + maxFrameBytes)
                : Optional.empty();
    }

    /** Whether a whole frame is here; the caller has checked {@link #violation}. */
    public boolean hasFrame() {
        return pendingBytes() >= LENGTH_BYTES && pendingBytes() - LENGTH_BYTES >= nextLength();
    }

    /** The next frame without its length field; the caller releases it. */
    public ByteBuf takeFrame() {
        Invariants.check(hasFrame(), "no complete frame in %d bytes", pendingBytes());
        ByteBuf source = held();
        int length = source.readInt();
        int frameBytes = length + LENGTH_BYTES;
        recentFrameBytes = Math.max(frameBytes, recentFrameBytes - (recentFrameBytes >> 4));
        return source.readRetainedSlice(length);
    }

    /** Takes the next bytes of an incomplete frame, starting with its length field. The rest must be taken in the same way. */
    public ByteBuf takePart(int count) {
        restBytes = (restBytes == 0 ? LENGTH_BYTES + nextLength() : restBytes) - count;
        ByteBuf part = held().readRetainedSlice(count);
        if (pendingBytes() == 0) {
            release();
        }
        return part;
    }

    /** Makes space for this many pending bytes, so that they are not copied again. */
    public void expect(int totalBytes) {
        if (held().writableBytes() < totalBytes - pendingBytes()) {
            int slackBytes = copies && totalBytes > MAX_FRESH_BUFFER_BYTES ? TLS_RECORD_BYTES : 0;
            moveTo(allocator.directBuffer(Math.max(totalBytes + slackBytes, freshBytes())));
        }
    }

    /** Like {@link #trim}; also moves a few pending bytes to the heap if their buffer is large or memory is low. */
    public void shrink() {
        trim();
        if (buffer == null || !buffer.isDirect() || pendingBytes() > MAX_HEAP_BYTES) {
            return;
        }
        int capacity = buffer.capacity();
        if (capacity > MAX_FRESH_BUFFER_BYTES || (capacity > MIN_WINDOW_BYTES && lowOnMemory.getAsBoolean())) {
            if (buffer.isReadable()) {
                moveTo(Unpooled.wrappedBuffer(new byte[pendingBytes()]).clear());
            } else {
                release();
            }
        }
    }

    /** Gives the buffer back when nobody needs it; to be called when reading pauses and when a frame was released. */
    public void trim() {
        if (buffer != null && !buffer.isReadable() && buffer.refCnt() == 1) {
            release();
        }
    }

    /** Gives the buffer back, with whatever is in it. */
    public void release() {
        if (buffer != null) {
            buffer.release();
            buffer = null;
        }
    }

    /** Bytes of memory held for a frame that is not complete yet. */
    public int heldBytes() {
        return buffer == null || !buffer.isReadable() ? 0 : buffer.capacity();
    }

    /** The direct memory of the current buffer. */
    public int directBytes() {
        return buffer == null || !buffer.isDirect() ? 0 : buffer.capacity();
    }

    /** Bytes that were read and not taken. */
    public int pendingBytes() {
        return buffer == null ? 0 : buffer.readableBytes();
    }

    /** The first field of the next frame, or -1 if the frame is too short. The field must have arrived. */
    public short nextApiKey() {
        return nextLength() < Short.BYTES ? -1 : held().getShort(held().readerIndex() + LENGTH_BYTES);
    }

    /** The length field of the next frame, which must have arrived. */
    public int nextLength() {
        ByteBuf source = held();
        return source.getInt(source.readerIndex());
    }

    private ByteBuf held() {
        return Objects.requireNonNull(buffer, "nothing was read");
    }

    /** A buffer with space for at least {@code count} more bytes, and for the rest of the frame where that is trusted. */
    private ByteBuf writable(int count) {
        if (buffer != null && !buffer.isReadable() && buffer.refCnt() == 1) {
            if (buffer.isDirect() && buffer.capacity() <= MAX_FRESH_BUFFER_BYTES) {
                buffer.clear();
            } else {
                release();
            }
        }
        if (buffer == null || buffer.writableBytes() < Math.max(count, trustedRest())) {
            replace(count);
        }
        return held();
    }

    /** Bytes still missing in the current frame, or 0 when it is too large to be believed. */
    private int trustedRest() {
        int pending = pendingBytes();
        if (pending < LENGTH_BYTES || restBytes > 0 || nextLength() > trustedBytes() || lowOnMemory.getAsBoolean()) {
            return 0;
        }
        return Math.max(0, nextLength() + LENGTH_BYTES - pending);
    }

    private int trustedBytes() {
        return (int) Math.max(freshBytes(), Math.min(2L * recentFrameBytes, MAX_TRUSTED_BYTES));
    }

    /**
     * For what begins with a new frame: several frames of the usual size. One that would not fit gets a buffer of its own as soon as
     * its length is here, so the less was read before, the less is copied.
     */
    private int freshBytes() {
        if (lowOnMemory.getAsBoolean()) {
            return MIN_WINDOW_BYTES;
        }
        if (recentFrameBytes > MAX_FRESH_BUFFER_BYTES) {
            return MIN_BUFFER_BYTES;
        }
        int wanted = (int) Math.min((long) recentFrameBytes * FRAMES_PER_BUFFER, MAX_FRESH_BUFFER_BYTES);
        return Math.max(MIN_BUFFER_BYTES, wanted);
    }

    private void replace(int count) {
        moveTo(allocator.directBuffer(nextCapacity(pendingBytes(), count)));
    }

    private void moveTo(ByteBuf next) {
        if (buffer != null) {
            next.writeBytes(buffer);
            buffer.release();
        }
        buffer = next;
    }

    private int nextCapacity(int pending, int count) {
        int needed = Math.max(pending + count, pending + trustedRest());
        if (pending < LENGTH_BYTES || restBytes > 0) {
            return Math.max(needed, freshBytes());
        }
        long whole = (long) nextLength() + LENGTH_BYTES;
        long doubled = Math.max(2L * pending, freshBytes());
        // Nobody takes frames now, and more come all the same: what a client left behind that is gone.
        if (whole <= pending) {
            return (int) Math.max(needed, doubled);
        }
        return (int) Math.max(needed, Math.min(Math.max(whole, freshBytes()), doubled));
    }
}
