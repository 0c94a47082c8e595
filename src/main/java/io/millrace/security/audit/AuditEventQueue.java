package io.millrace.security.audit;

import io.millrace.common.text.EmbeddedMessage;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A bounded FIFO queue of events for one sink. When full, it drops new events and counts them. Thread-safe for multiple
 * producers and a single consumer.
 */
public final class AuditEventQueue {
    static final int MAX_EVENTS = 50_000;

    /** Keeps a batch below any topic's size limit, however large its last event is. */
    private static final int BATCH_BYTES = 256 << 10;

    private static final Logger log = LoggerFactory.getLogger(AuditEventQueue.class);

    private final String sinkName;
    private final Function<AuditEvent, byte[]> format;
    private final ConcurrentLinkedQueue<AuditEvent> events = new ConcurrentLinkedQueue<>();
    private final AtomicInteger size = new AtomicInteger();
    private final LongAdder written = new LongAdder();
    private final LongAdder lost = new LongAdder();

    /** The current write error; empty if there is none. */
    private volatile String writeError = "";

    AuditEventQueue(String sinkName, Function<AuditEvent, byte[]> format) {
        this.sinkName = sinkName;
        this.format = format;
    }

    /** Events that are written together. Immutable by convention: the arrays must not be modified. */
    public record Batch(List<byte[]> lines, boolean important) {
        public boolean isEmpty() {
            return lines.isEmpty();
        }
    }

    /** Denials may use only half of the capacity, so that a flood of them cannot displace other events. */
    void put(AuditEvent event) {
        int most = event.action().outcome().isDenied() ? MAX_EVENTS / 2 : MAX_EVENTS;
        if (size.incrementAndGet() > most) {
            size.decrementAndGet();
            lost.increment();
        } else {
            events.add(event);
        }
    }

    /** Returns the oldest events, which stay queued until {@link #written} is called. */
    public Batch peekBatch() {
        List<byte[]> lines = new ArrayList<>();
        boolean important = false;
        int bytes = 0;
        for (Iterator<AuditEvent> each = events.iterator(); each.hasNext() && bytes < BATCH_BYTES; ) {
            AuditEvent event = each.next();
            byte[] line = format.apply(event);
            lines.add(line);
            bytes += line.length;
            important |= event.action().api().kind().isChange()
                    || event.action().outcome().isDenied();
        }
        return new Batch(lines, important);
    }

    /** Removes the oldest events after they have been written. */
    public void written(int count) {
        for (int i = 0; i < count; i++) {
            events.remove();
        }
        size.addAndGet(-count);
        written.add(count);
        if (!writeError.isEmpty()) {
            log.info("The audit log has resumed: {} is writable again", sinkName);
            writeError = "";
        }
    }

    /**
     * Records that a write failed and must be retried.
     */
    public void failed(String message) {
        String reason = EmbeddedMessage.asClause(message);
        if (writeError.isEmpty()) {
            log.error(
                    "The audit log cannot be written to {}: {}. Up to {} events are buffered, and further events"
                            + " are dropped",
                    sinkName,
                    reason,
                    MAX_EVENTS);
        }
        writeError = reason;
    }

    /** Returns an error message if events cannot currently be stored, otherwise empty. */
    Optional<String> error() {
        return writeError.isEmpty()
                ? Optional.empty()
                : Optional.of("The audit log cannot be written to " + sinkName + ": " + writeError + ".");
    }

    /** Returns the number of unwritten events. */
    public int pendingCount() {
        return size.get();
    }

    long writtenCount() {
        return written.sum();
    }

    long lostCount() {
        return lost.sum();
    }
}
