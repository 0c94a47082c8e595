package io.millrace.log.segment;

/**
 * Tracks which offsets of a log were written so recently that they are assumed to be in the page cache.
 *
 * <p>Appends are grouped into windows of limited size and duration. The current window and the one before it are hot until they are
 * too old. The partition's owner records appends; any thread may query.
 */
public final class HotTail {
    private static final int WINDOW_BYTES = 2 << 20;
    private static final long WINDOW_MS = 15_000;

    /** The kernel writes dirty pages back after 30 s by default, and may evict them from then on. */
    private static final long MAX_AGE_MS = 30_000;

    private record Window(long firstOffset, long startMs) {
        static final Window NONE = new Window(Long.MAX_VALUE, 0);

        boolean isHot(long offset, long nowMs) {
            return offset >= firstOffset && nowMs - startMs < MAX_AGE_MS;
        }
    }

    private volatile Window previous = Window.NONE;
    private volatile Window current = Window.NONE;
    private long currentBytes;

    /** Records an append. Times are monotonic. */
    public void onAppend(long firstOffset, int sizeBytes, long nowMs) {
        Window window = current;
        boolean follows = firstOffset > window.firstOffset(); // False for the first append and after a truncation.
        if (!follows || currentBytes >= WINDOW_BYTES || nowMs - window.startMs() >= WINDOW_MS) {
            previous = follows ? window : Window.NONE;
            current = new Window(firstOffset, nowMs);
            currentBytes = 0;
        }
        currentBytes += sizeBytes;
    }

    public boolean contains(long offset, long nowMs) {
        return current.isHot(offset, nowMs) || previous.isHot(offset, nowMs);
    }
}
