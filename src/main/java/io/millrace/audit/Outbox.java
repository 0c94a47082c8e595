package io.millrace.audit;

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
 * Events on their way to one place, in order. What is full takes no more, and counts what it lost. Thread-safe for many who put events in and
 * one who takes them out.
 */
public final class Outbox {
    static final int MAX_EVENTS = 50_000;

    /** Smaller than any topic takes, however large the last event is. */
    private static final int BATCH_BYTES = 256 << 10;

    private static final Logger log = LoggerFactory.getLogger(Outbox.class);

    private final String place;
    private final Function<AuditEvent, byte[]> format;
    private final ConcurrentLinkedQueue<AuditEvent> events = new ConcurrentLinkedQueue<>();
    private final AtomicInteger size = new AtomicInteger();
    private final LongAdder written = new LongAdder();
    private final LongAdder lost = new LongAdder();

    /** Why nothing can be written now; empty when it can. */
    private volatile String trouble = "";

    Outbox(String place, Function<AuditEvent, byte[]> format) {
        this.place = place;
        this.format = format;
    }

    /** Events that are taken out together. Immutable by convention: nobody changes the bytes. */
    public record Batch(List<byte[]> lines, boolean important) {
        public boolean isEmpty() {
            return lines.isEmpty();
        }
    }

    /** Refusals get half of the room, so that nobody who is refused often enough pushes out what others do. */
    void put(AuditEvent event) {
        int most = event.deed().ending().isRefusal() ? MAX_EVENTS / 2 : MAX_EVENTS;
        if (size.incrementAndGet() > most) {
            size.decrementAndGet();
            lost.increment();
        } else {
            events.add(event);
        }
    }

    /** The oldest events, which stay here until they are {@link #written}. */
    public Batch next() {
        List<byte[]> lines = new ArrayList<>();
        boolean important = false;
        int bytes = 0;
        for (Iterator<AuditEvent> each = events.iterator(); each.hasNext() && bytes < BATCH_BYTES; ) {
            AuditEvent event = each.next();
            byte[] line = format.apply(event);
            lines.add(line);
            bytes += line.length;
            important |= event.deed().api().kind().isChange()
                    || event.deed().ending().isRefusal();
        }
        return new Batch(lines, important);
    }

    /** The oldest events are where they belong. */
    public void written(int count) {
        for (int i = 0; i < count; i++) {
            events.remove();
        }
        size.addAndGet(-count);
        written.add(count);
        if (!trouble.isEmpty()) {
            log.info("The audit log has resumed: {} is writable again", place);
            trouble = "";
        }
    }

    /**
     * They could not be written, and have to be tried again.
     *
     * @param reason a clause without a full stop
     */
    public void failed(String reason) {
        if (trouble.isEmpty()) {
            log.error(
                    "The audit log cannot be written to {}: {}. Up to {} events are buffered, and further events"
                            + " are dropped",
                    place,
                    reason,
                    MAX_EVENTS);
        }
        trouble = reason;
    }

    /** Why events cannot be kept now, as a sentence; empty when they can. */
    Optional<String> complaint() {
        return trouble.isEmpty()
                ? Optional.empty()
                : Optional.of("The audit log cannot be written to " + place + ": " + trouble + ".");
    }

    /** Events that are not written yet. */
    public int waiting() {
        return size.get();
    }

    long writtenCount() {
        return written.sum();
    }

    long lostCount() {
        return lost.sum();
    }
}
