package io.millrace.tables;

import io.millrace.common.text.Amounts;
import io.millrace.coordinator.table.TableHead;
import java.util.Optional;

/** Records that a topic lost before its table had them. Stateless. */
final class TableLoss {
    /** So long it is news. */
    private static final long DAY_MS = 24 * 3_600_000L;

    private TableLoss() {}

    static Optional<TableFinding> of(TableHead table, long nowMs) {
        long agoMs = Math.max(0, nowMs - table.lostMs());
        return table.lostMs() == 0 || agoMs > DAY_MS
                ? Optional.empty()
                : Optional.of(new TableFinding(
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
