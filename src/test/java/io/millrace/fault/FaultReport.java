package io.millrace.fault;

import io.millrace.fault.history.Outages;
import io.millrace.fault.history.Verdict;
import io.millrace.fault.history.Violation.Kind;
import io.millrace.testkit.Slack;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** What a run came to, as a table, and whether it kept all promises. Owned by one thread. */
final class FaultReport {
    private final Verdict verdict;
    private final Map<String, Row> rows = new TreeMap<>();
    private final List<String> further = new ArrayList<>();

    /** All strikes of one fault. */
    private static final class Row {
        final long silenceMaxMs;
        final List<Long> silencesMs = new ArrayList<>();
        final List<Long> recoveriesMs = new ArrayList<>();
        final Aim aim = new Aim();

        /** The longest silence that exceeded its limit; 0 if none did. */
        long tooLongMs;

        Row(long silenceMaxMs) {
            this.silenceMaxMs = silenceMaxMs;
        }
    }

    FaultReport(Verdict verdict) {
        this.verdict = verdict;
    }

    /** Prints a violation when it is found, long before the table. Any thread may call it. */
    static void announce(Object violation) {
        System.out.printf(Locale.ROOT, "%tT VIOLATION %s%n", Instant.now().atZone(ZoneId.systemDefault()), violation);
    }

    /** Adds a strike on brokers with the normal failure detection timeout. */
    void add(Fault fault, long silenceMs, long recoveryMs) {
        add(fault, silenceMs, recoveryMs, Duration.ZERO);
    }

    /**
     * Adds a strike.
     *
     * @param silenceMs longest time that a partition acknowledged nothing
     * @param recoveryMs from when it was put right until all replicas were in sync
     * @param backoff by how much the brokers had lengthened their failure detection timeout before the strike
     */
    void add(Fault fault, long silenceMs, long recoveryMs, Duration backoff) {
        Row row = rows.computeIfAbsent(
                fault.name(), name -> new Row(Slack.of(fault.silenceMax()).toMillis()));
        if (silenceMs > row.silenceMaxMs + backoff.toMillis()) {
            row.tooLongMs = Math.max(row.tooLongMs, silenceMs);
        }
        row.silencesMs.add(silenceMs);
        row.recoveriesMs.add(recoveryMs);
        row.aim.add(fault.aim());
    }

    /** Adds a broken promise that has nothing to do with one fault. */
    void complain(String complaint) {
        further.add(complaint);
    }

    /** Names every broken promise; empty when all were kept. */
    List<String> complaints() {
        List<String> complaints = new ArrayList<>(further);
        verdict.examples().forEach(violation -> complaints.add(violation.toString()));
        rows.forEach((name, row) -> {
            if (row.tooLongMs > 0) {
                complaints.add(String.format(
                        Locale.ROOT,
                        "%s: a partition was silent for %.1f s, more than %.1f s",
                        name,
                        row.tooLongMs / 1e3,
                        row.silenceMaxMs / 1e3));
            }
            if (row.aim.missedAlways()) {
                complaints.add(name + ": it never struck at the state that it is for, so it has shown nothing");
            }
        });
        return complaints;
    }

    /** The table. */
    String table() {
        StringBuilder table = new StringBuilder();
        table.append("acknowledged %s, lost %s, duplicated %s, other violations %s%n"
                .formatted(verdict.acknowledged(), verdict.count(Kind.LOST), verdict.count(Kind.DUPLICATED), others()));
        table.append("%-38s %6s %14s %14s %14s %10s%n"
                .formatted("fault", "times", "silence p99 s", "silence max s", "full ISR max s", "hits"));
        rows.forEach((name, row) -> table.append(String.format(
                Locale.ROOT,
                "%-38s %6d %14.1f %14.1f %14.1f %10s%n",
                name,
                row.silencesMs.size(),
                Outages.percentile(row.silencesMs, 99) / 1e3,
                Outages.percentile(row.silencesMs, 100) / 1e3,
                Outages.percentile(row.recoveriesMs, 100) / 1e3,
                row.aim)));
        return table.toString();
    }

    private int others() {
        return verdict.counts().entrySet().stream()
                .filter(entry -> entry.getKey() != Kind.LOST && entry.getKey() != Kind.DUPLICATED)
                .mapToInt(Map.Entry::getValue)
                .sum();
    }
}
