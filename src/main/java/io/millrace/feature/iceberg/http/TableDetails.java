package io.millrace.feature.iceberg.http;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.Map;

/** A table with its columns, its snapshots and the reasons for rejected records. Immutable. */
public record TableDetails(
        @JsonUnwrapped TableSummary summary,
        long lostMs,
        String metadataLocation,
        List<Partition> partitions,
        List<Field> columns,
        boolean columnsHidden,
        String note,
        List<Snapshot> snapshots,
        List<Rejection> reasons,
        boolean reasonsHidden) {
    public record Partition(int partition, long endOffset) {}

    public record Field(int id, String name, String type, boolean required, List<String> from) {}

    public record Snapshot(long id, long timeMs, String operation, Map<String, String> summary) {}

    public record Rejection(String reason, long records) {}
}
