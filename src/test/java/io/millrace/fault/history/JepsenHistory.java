package io.millrace.fault.history;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/**
 * What clients did and saw, in the form that Jepsen's checker for Kafka reads ({@code jepsen.tests.kafka}): a map in EDN for each line.
 * A partition is a key, a record's sequence its value. A process has one thing under way at a time, so each record that is being sent has
 * one. Thread-safe because of its lock.
 */
public final class JepsenHistory implements AutoCloseable {
    private static final int READER = 0;
    private static final int POLL_RECORDS = 500;

    private final PrintWriter out;
    private final LongSupplier nanos;
    private final ReentrantLock lock = new ReentrantLock();
    private final Deque<Integer> idle = new ArrayDeque<>();
    private int processes = READER + 1;
    private long lines;

    /** A record that a reader got. Immutable. */
    public record Seen(int key, long offset, long value) {}

    JepsenHistory(PrintWriter out, LongSupplier nanos) {
        this.out = out;
        this.nanos = nanos;
    }

    /** Writes to a new file. */
    public static JepsenHistory to(Path file) throws IOException {
        long begunNanos = System.nanoTime();
        return new JepsenHistory(new PrintWriter(Files.newBufferedWriter(file)), () -> System.nanoTime() - begunNanos);
    }

    /** A record is about to be sent; returns the process that does it. */
    public int send(int key, long value) {
        lock.lock();
        try {
            int process = idle.isEmpty() ? processes++ : idle.removeFirst();
            line("invoke", "send", process, "[[:send %s %s]]".formatted(key, value));
            return process;
        } finally {
            lock.unlock();
        }
    }

    /** It was acknowledged; the offset may be unknown. */
    public void sent(int process, int key, long value, long offset) {
        lock.lock();
        try {
            String known = offset == Sightings.NO_OFFSET ? "nil" : Long.toString(offset);
            line("ok", "send", process, "[[:send %s [%s %s]]]".formatted(key, known, value));
            idle.addLast(process);
        } finally {
            lock.unlock();
        }
    }

    /** Nobody knows whether it is there; the process is not heard of again. */
    public void unknown(int process, int key, long value) {
        lock.lock();
        try {
            line("info", "send", process, "[[:send %s %s]]".formatted(key, value));
        } finally {
            lock.unlock();
        }
    }

    /** The reader begins with some partitions, at their beginning. */
    public void assign(int keys) {
        lock.lock();
        try {
            StringBuilder all = new StringBuilder();
            for (int key = 0; key < keys; key++) {
                all.append(key == 0 ? "[" : " ").append(key);
            }
            line("invoke", "assign", READER, all + "], :seek-to-beginning? true");
            line("ok", "assign", READER, all + "], :seek-to-beginning? true");
        } finally {
            lock.unlock();
        }
    }

    /** The reader got records in this order. */
    public void polled(List<Seen> records) {
        if (records.isEmpty()) {
            return;
        }
        Map<Integer, StringBuilder> byKey = new TreeMap<>();
        for (Seen seen : records) {
            byKey.computeIfAbsent(seen.key(), none -> new StringBuilder())
                    .append('[')
                    .append(seen.offset())
                    .append(' ')
                    .append(seen.value())
                    .append(']');
        }
        StringBuilder all = new StringBuilder();
        byKey.forEach((key, pairs) -> all.append(all.isEmpty() ? "" : ", ")
                .append(key)
                .append(" [")
                .append(pairs)
                .append(']'));
        lock.lock();
        try {
            line("invoke", "poll", READER, "[[:poll]]");
            line("ok", "poll", READER, "[[:poll {" + all + "}]]");
        } finally {
            lock.unlock();
        }
    }

    /** At the end, the reader reads all partitions once more from their beginning. */
    public void readAgain(List<PartitionHistory> partitions) {
        assign(partitions.size());
        for (int key = 0; key < partitions.size(); key++) {
            Sightings log = partitions.get(key).log();
            for (int from = 0; from < log.size(); from += POLL_RECORDS) {
                List<Seen> seen = new ArrayList<>();
                for (int index = from; index < Math.min(from + POLL_RECORDS, log.size()); index++) {
                    seen.add(new Seen(key, log.offset(index), log.sequence(index)));
                }
                polled(seen);
            }
        }
    }

    private void line(String type, String function, int process, String value) {
        out.printf(
                "{:index %s, :time %s, :type :%s, :process %s, :f :%s, :value %s}%n",
                lines++, nanos.getAsLong(), type, process, function, value);
    }

    @Override
    public void close() {
        lock.lock();
        try {
            out.close();
        } finally {
            lock.unlock();
        }
    }
}
