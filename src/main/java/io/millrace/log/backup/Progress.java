package io.millrace.log.backup;

import io.millrace.common.Clock;
import io.millrace.common.text.Amounts;
import java.util.function.Consumer;

/** Reports every few seconds how many bytes are done. Confined to one thread. */
public final class Progress {
    private static final long INTERVAL_MS = 5_000;

    private final String verb;
    private final long totalBytes;
    private final Clock clock;
    private final Consumer<String> report;
    private long doneBytes;
    private long reportedMs;

    public Progress(String verb, long totalBytes, Clock clock, Consumer<String> report) {
        this.verb = verb;
        this.totalBytes = totalBytes;
        this.clock = clock;
        this.report = report;
        this.reportedMs = clock.monotonicMs();
    }

    public void add(long bytes) {
        doneBytes += bytes;
        if (clock.monotonicMs() - reportedMs >= INTERVAL_MS) {
            reportedMs = clock.monotonicMs();
            report.accept(verb + " " + Amounts.bytes(doneBytes) + " of " + Amounts.bytes(totalBytes));
        }
    }
}
