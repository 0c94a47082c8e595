package io.millrace.feature.iceberg.runtime;

import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.MetricsSource;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;

/** Lag metrics of the tables that this broker coordinates. Thread-safe because it only reads. */
public final class TableMetrics implements MetricsSource {
    private final Supplier<List<TableLag>> lags;
    private final int maxSeries;

    /**
     * Creates the metrics source.
     *
     * @param maxSeries the maximum number of tables to export; those with the highest lag are chosen
     */
    public TableMetrics(Supplier<List<TableLag>> lags, int maxSeries) {
        this.lags = lags;
        this.maxSeries = maxSeries;
    }

    @Override
    public void addTo(Exposition out) {
        List<TableLag> shown = lags.get().stream()
                .sorted(Comparator.comparingLong(TableLag::lagMs).reversed())
                .limit(maxSeries)
                .toList();
        out.gauge("millrace_table_records_behind", "Records in the topic that are not yet in its table");
        // An unknown lag is exported only as a lower bound, never as 0.
        shown.stream()
                .filter(table -> table.lagKnown() || table.lagRecords() > 0)
                .forEach(table -> out.sample(table.lagRecords(), "topic", table.table()));
        out.gauge("millrace_table_seconds_behind", "Seconds since the table was last caught up with its topic");
        shown.forEach(table -> out.sample(table.lagMs() / 1e3, "topic", table.table()));
    }
}
