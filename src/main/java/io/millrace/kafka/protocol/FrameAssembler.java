package io.millrace.kafka.protocol;

import io.millrace.common.Invariants;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Splits the byte stream of one connection into frames with a 4-byte length prefix. The socket reads directly into
 * {@link #window}, and a frame is a slice of the read buffer. Bytes are therefore copied at most once, and only if a
 * frame crosses the end of a buffer.
 *
 * <p>Confined to the connection's event loop. Memory grows with the bytes received, not with the declared length: an
 * incomplete frame holds at most twice its received bytes, unless this connection has already completed a frame of half
 * its size or the owner has reserved the space ({@link #expect}). A connection that is idle between frames holds no
 * buffer.
 */
public final class FrameAssembler {
    /** The first bytes of a TLS handshake. Read as a length, they exceed any limit. */
    private static final int TLS_HANDSHAKE = 0x1603;

    private static final int LENGTH_BYTES = 4;
    private static final int MIN_WINDOW_BYTES = 1 << 10;

    /** Each request in flight holds its whole buffer. With many connections, larger ones make the pool grow and shrink constantly. */
    private static final int MIN_BUFFER_BYTES = 4 << 10;

    private static final int DEFAULT_BUFFER_BYTES = 16 << 10;
    private static final int MAX_FRESH_BUFFER_BYTES = 256 << 10;
    private static final int MAX_TRUSTED_BYTES = 4 << 20;
    private static final int FRAMES_PER_BUFFER = 4;

    /** Extra space for a TLS record that crosses the end of a frame. Without it, the whole frame would be copied. */
    private static final int TLS_RECORD_BYTES = 16 << 10;

    private static final int MAX_HEAP_BYTES = 2 * TLS_RECORD_BYTES;

    private final ByteBufAllocator allocator;
    private final int maxFrameBytes;
    private final BooleanSupplier lowOnMemory;

    /** The remaining bytes of a frame that is taken in parts; 0 if the pending bytes begin with a length prefix. */
    private int remainingFrameBytes;

    /** Whether bytes arrive in separate buffers, as they do with TLS. */
    private boolean copies;

    /** The readable bytes have been received but not yet taken. Null if there are none. */
    private @Nullable ByteBuf buffer;

    /** The last window returned. Used only for identity comparison. */
    private @Nullable ByteBuf window;

    /**
     * The size of the largest recent frame, including its length prefix. It decays, so that a single large frame has no
     * lasting effect.
     */
    private int recentFrameBytes;

    /**
     * Creates an assembler without allocating a buffer.
     *
     * @param maxFrameBytes the largest length that a client may declare
     */
    public FrameAssembler(ByteBufAllocator allocator, int maxFrameBytes) {
        this(allocator, maxFrameBytes, () -> false);
    }

    /** Creates an assembler that keeps its buffers minimal while {@code lowOnMemory} is true. */
    public FrameAssembler(ByteBufAllocator allocator, int maxFrameBytes, BooleanSupplier lowOnMemory) {
        this.lowOnMemory = lowOnMemory;
        this.allocator = allocator;
        this.maxFrameBytes = maxFrameBytes;
    }

    /** Returns an empty buffer for the next read, which the caller fills and passes to {@link #received}. */
    public ByteBuf window() {
        ByteBuf target = writable(pendingBytes() < LENGTH_BYTES ? MIN_WINDOW_BYTES : 1);
        window = target.retainedSlice(target.writerIndex(), target.writableBytes())
                .writerIndex(0);
        return window;
    }

    /** Accepts bytes that were read into the window or, with TLS, into another buffer. Releases {@code bytes}. */
    @SuppressWarnings("ReferenceEquality") // A different buffer with equal content is not the window.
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

    /** Returns an error message if the next length prefix is invalid, which makes the rest of the stream unreadable. */
    public Optional<String> lengthViolation() {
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

    /** Returns whether a complete frame is available. The caller must check {@link #lengthViolation} first. */
    public boolean hasFrame() {
        return pendingBytes() >= LENGTH_BYTES && pendingBytes() - LENGTH_BYTES >= nextLength();
    }

    /** Takes the next frame, without its length prefix. The caller must release it. */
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
        remainingFrameBytes = (remainingFrameBytes == 0 ? LENGTH_BYTES + nextLength() : remainingFrameBytes) - count;
        ByteBuf part = held().readRetainedSlice(count);
        if (pendingBytes() == 0) {
            release();
        }
        return part;
    }

    /** Allocates space for this many pending bytes, so that they are not copied again. */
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

    /** Releases the buffer if it is unused. Call this when reading pauses and after a frame is released. */
    public void trim() {
        if (buffer != null && !buffer.isReadable() && buffer.refCnt() == 1) {
            release();
        }
    }

    /** Releases the buffer and discards its content. */
    public void release() {
        if (buffer != null) {
            buffer.release();
            buffer = null;
        }
    }

    /** Returns the memory held for an incomplete frame, in bytes. */
    public int heldBytes() {
        return buffer == null || !buffer.isReadable() ? 0 : buffer.capacity();
    }

    /** The direct memory of the current buffer. */
    public int directBytes() {
        return buffer == null || !buffer.isDirect() ? 0 : buffer.capacity();
    }

    /** Returns the number of bytes received but not yet taken. */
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

    /**
     * Returns a buffer with space for at least {@code count} more bytes, and for the rest of the frame if its length is
     * trusted.
     */
    private ByteBuf writable(int count) {
        if (buffer != null && !buffer.isReadable() && buffer.refCnt() == 1) {
            if (buffer.isDirect() && buffer.capacity() <= MAX_FRESH_BUFFER_BYTES) {
                buffer.clear();
            } else {
                release();
            }
        }
        if (buffer == null || buffer.writableBytes() < Math.max(count, trustedRemainingBytes())) {
            replace(count);
        }
        return held();
    }

    /** Returns the bytes missing from the current frame, or 0 if its declared length is too large to trust. */
    private int trustedRemainingBytes() {
        int pending = pendingBytes();
        if (pending < LENGTH_BYTES
                || remainingFrameBytes > 0
                || nextLength() > trustedBytes()
                || lowOnMemory.getAsBoolean()) {
            return 0;
        }
        return Math.max(0, nextLength() + LENGTH_BYTES - pending);
    }

    private int trustedBytes() {
        int leastBytes = Math.max(DEFAULT_BUFFER_BYTES, freshBytes());
        return (int) Math.max(leastBytes, Math.min(2L * recentFrameBytes, MAX_TRUSTED_BYTES));
    }

    /**
     * Returns the size of a buffer that starts with a new frame: enough for several typical frames. A larger frame gets
     * its own buffer as soon as its length is known, so a smaller first read means less copying.
     */
    private int freshBytes() {
        if (lowOnMemory.getAsBoolean()) {
            return MIN_WINDOW_BYTES;
        }
        if (recentFrameBytes == 0 || recentFrameBytes > MAX_FRESH_BUFFER_BYTES) {
            return DEFAULT_BUFFER_BYTES;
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
        int needed = Math.max(pending + count, pending + trustedRemainingBytes());
        if (pending < LENGTH_BYTES || remainingFrameBytes > 0) {
            return Math.max(needed, freshBytes());
        }
        long whole = (long) nextLength() + LENGTH_BYTES;
        long doubled = Math.max(2L * pending, freshBytes());
        // Data is arriving although no frames are being taken: the remainder from a client that has disconnected.
        if (whole <= pending) {
            return (int) Math.max(needed, doubled);
        }
        return (int) Math.max(needed, Math.min(Math.max(whole, freshBytes()), doubled));
    }
}
