package io.millrace.cli.records;

import io.millrace.cli.terminal.DisplayFormat;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.common.errors.RetriableException;

/**
 * Tracks which rows have been produced. Rows go to different partitions, so some can succeed after an earlier one has
 * failed. The command stops sending at the first failure, so the producer's buffer bounds the failures. The producer's
 * I/O thread records results in concurrent fields; the rest is confined to the command's thread.
 */
final class RowTracker {
    /** A row that the producer could not deliver, and the line on which it starts. */
    record Failure(long line, Exception cause) {}

    private final SendWindow window = new SendWindow();
    private final AtomicLong written = new AtomicLong();
    private final ConcurrentNavigableMap<Long, Failure> failuresByRow = new ConcurrentSkipListMap<>();
    private long sent;
    private long lastLine;

    /** Waits until the next row may be sent, and returns its callback. Call {@link #sent} once the producer has accepted the row. */
    Callback callback(long line) {
        long row = sent;
        window.awaitRoom();
        return (metadata, failure) -> {
            if (failure == null) {
                written.incrementAndGet();
            } else {
                failuresByRow.put(row, new Failure(line, failure));
            }
            window.complete();
        };
    }

    void sent(long line) {
        sent++;
        lastLine = line;
    }

    long written() {
        return written.get();
    }

    Optional<Failure> firstFailure() {
        return Optional.ofNullable(failuresByRow.firstEntry()).map(Map.Entry::getValue);
    }

    /** States what was and was not produced. Call it after flushing the producer. */
    String summary() {
        if (sent == 0) {
            return "Nothing was produced.";
        }
        String produced = "Produced " + DisplayFormat.count(written(), "record");
        if (failuresByRow.isEmpty()) {
            return produced + ": all rows up to the one on line " + lastLine + ". Later rows were not produced.";
        }
        boolean inDoubt = failuresByRow.values().stream().anyMatch(row -> row.cause() instanceof RetriableException);
        return produced + ": the rows up to line " + lastLine + ", except those on these lines: " + failedLines() + "."
                + (inDoubt ? " Rows that timed out may have been written anyway." : "")
                + " Later rows were not produced.";
    }

    private String failedLines() {
        StringJoiner ranges = new StringJoiner(", ");
        long firstLine = 0;
        for (Map.Entry<Long, Failure> failed : failuresByRow.entrySet()) {
            long line = failed.getValue().line();
            if (!failuresByRow.containsKey(failed.getKey() - 1)) {
                firstLine = line;
            }
            if (!failuresByRow.containsKey(failed.getKey() + 1)) {
                ranges.add(firstLine == line ? Long.toString(line) : firstLine + "-" + line);
            }
        }
        return ranges.toString();
    }
}
