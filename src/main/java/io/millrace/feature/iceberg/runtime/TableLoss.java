package io.millrace.feature.iceberg.runtime;

import io.millrace.common.text.Amounts;
import io.millrace.feature.iceberg.coordinator.TableHead;
import java.util.Optional;

/** Builds the alert for records that were deleted from a topic before they reached its table. Stateless. */
final class TableLoss {
    /** How long the alert stays active. */
    private static final long ALERT_DURATION_MS = 24 * 3_600_000L;

    private TableLoss() {}

    static Optional<TableAlert> alertFor(TableHead table, long nowMs) {
        long agoMs = Math.max(0, nowMs - table.lostMs());
        return table.lostMs() == 0 || agoMs > ALERT_DURATION_MS
                ? Optional.empty()
                : Optional.of(new TableAlert(
                        "table_lost_records",
                        table.name(),
                        "Table " + table.name() + " is permanently missing "
                                + Amounts.count(table.lostOffsets(), "record")
                                + ". The data was deleted from the topic before it was added to the table. The last loss was"
                                + " detected " + Amounts.duration(agoMs)
                                + " ago. To find out why the table lags, run: millrace table describe "
                                + table.name()));
    }
}
