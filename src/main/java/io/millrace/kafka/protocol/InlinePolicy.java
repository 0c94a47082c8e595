package io.millrace.kafka.protocol;

/**
 * Decides which record slices are copied into the response buffer instead of being sent from their file. Copying a
 * small slice is cheaper than a system call and a separate write. The total copied per response is bounded.
 *
 * <p>Called once for each slice of a response, in order. Deterministic: two new instances give the same results for the
 * same calls. Used for encoding a single response.
 */
final class InlinePolicy {
    static final int MAX_SLICE_BYTES = 16 << 10;
    static final int MAX_RESPONSE_BYTES = 1 << 20;

    /** Up to this size a copy takes less memory than the objects that send a slice from its file. */
    static final int MAX_SLICE_BYTES_WHEN_LOW = 256;

    private final int maxSliceBytes;
    private int inlinedBytes;

    InlinePolicy(boolean lowOnMemory) {
        this.maxSliceBytes = lowOnMemory ? MAX_SLICE_BYTES_WHEN_LOW : MAX_SLICE_BYTES;
    }

    boolean tryInline(int sliceBytes) {
        if (sliceBytes > maxSliceBytes || inlinedBytes + sliceBytes > MAX_RESPONSE_BYTES) {
            return false;
        }
        inlinedBytes += sliceBytes;
        return true;
    }

    int inlinedBytes() {
        return inlinedBytes;
    }
}
