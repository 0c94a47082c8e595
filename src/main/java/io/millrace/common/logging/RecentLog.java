package io.millrace.common.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Keeps the latest log events of the process in memory, because the log itself goes only to standard error. Events are
 * stored as {@link RecordFreeLine} formats them, and those below the info level are not stored. Thread-safe because a
 * lock guards the buffer.
 */
public final class RecentLog extends AppenderBase<ILoggingEvent> {
    /** Like the logging setup itself, the buffer belongs to the process. */
    public static final RecentLog OF_PROCESS = new RecentLog(1 << 20);

    private static final int MAX_EVENT_CHARS = 16 << 10;

    private final int maxChars;
    private final ReentrantLock lock = new ReentrantLock();
    private final Deque<String> events = new ArrayDeque<>();
    private int chars;
    private long dropped;

    RecentLog(int maxChars) {
        this.maxChars = maxChars;
    }

    @Override
    protected void append(ILoggingEvent event) {
        if (!event.getLevel().isGreaterOrEqual(Level.INFO)) {
            return;
        }
        String whole = RecordFreeLine.of(event);
        String text = whole.length() <= MAX_EVENT_CHARS ? whole : whole.substring(0, MAX_EVENT_CHARS) + "...\n";
        lock.lock();
        try {
            events.addLast(text);
            chars += text.length();
            while (chars > maxChars) {
                chars -= events.removeFirst().length();
                dropped++;
            }
        } finally {
            lock.unlock();
        }
    }

    /** Returns the stored events, oldest first. */
    public String text() {
        List<String> copy;
        long missing;
        lock.lock();
        try {
            copy = List.copyOf(events);
            missing = dropped;
        } finally {
            lock.unlock();
        }
        return (missing == 0 ? "" : "# Earlier events that are no longer in memory: " + missing + "\n")
                + String.join("", copy);
    }
}
