package io.millrace.feature.iceberg.runtime;

import io.millrace.common.text.Amounts;
import io.millrace.common.text.EmbeddedMessage;
import java.util.Optional;

/**
 * The lag of a table behind its topic. Immutable.
 *
 * @param table the topic name
 * @param lagRecords the number of offsets that are not in the table
 * @param lagKnown false before the first comparison with the topic and while it fails; the lag is then a lower bound
 * @param lagMs how long the table has been lagging
 * @param maxLagMs the configured maximum lag
 * @param error why the table is stalled; empty if it is healthy
 */
public record TableLag(String table, long lagRecords, boolean lagKnown, long lagMs, long maxLagMs, String error) {
    public static final TableLag UNKNOWN = new TableLag("", 0, false, 0, 0, "");

    /** The minimum lag for an alert, which allows for normal read and write time. */
    private static final long MIN_ALERT_LAG_MS = 60_000;

    /** Returns an alert with the cause if the table lags too far. */
    public Optional<TableAlert> alert() {
        if (lagMs < Math.max(MIN_ALERT_LAG_MS, 2 * maxLagMs)) {
            return Optional.empty();
        }
        String behind = lagRecords == 0
                ? "Table " + table + " has made no progress for " + Amounts.duration(lagMs) + "."
                : "Table " + table + " lags its topic by " + Amounts.count(lagRecords, "record") + " ("
                        + Amounts.duration(lagMs) + ").";
        return Optional.of(new TableAlert(
                "table_lag", table, error.isEmpty() ? behind : behind + " " + EmbeddedMessage.asSentence(error)));
    }
}
