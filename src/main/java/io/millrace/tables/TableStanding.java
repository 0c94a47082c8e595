package io.millrace.tables;

import io.millrace.common.Quoted;
import io.millrace.common.text.Amounts;
import java.util.Optional;

/**
 * How far a table is behind its topic. Immutable.
 *
 * @param table name of the topic
 * @param lagRecords offsets that it has not
 * @param lagKnown false before the first comparison with the topic and while it fails; the lag is then a lower bound
 * @param lagMs how long it has been behind
 * @param maxLagMs how long it may be behind by its settings
 * @param trouble why it does not go on, as a sentence; empty when all is well
 */
public record TableStanding(
        String table, long lagRecords, boolean lagKnown, long lagMs, long maxLagMs, String trouble) {
    public static final TableStanding UNKNOWN = new TableStanding("", 0, false, 0, 0, "");

    /** Reading and writing takes its time; below this nobody is told. */
    private static final long LEAST_MS = 60_000;

    /** What somebody on duty should know: that it is far behind, and why. */
    public Optional<TableFinding> complaint() {
        if (lagMs < Math.max(LEAST_MS, 2 * maxLagMs)) {
            return Optional.empty();
        }
        String behind = lagRecords == 0
                ? "Table " + table + " has made no progress for " + Amounts.duration(lagMs) + "."
                : "Table " + table + " lags its topic by " + Amounts.count(lagRecords, "record") + " ("
                        + Amounts.duration(lagMs) + ").";
        return Optional.of(new TableFinding(
                "table_behind", table, trouble.isEmpty() ? behind : behind + " " + Quoted.ended(trouble)));
    }
}
