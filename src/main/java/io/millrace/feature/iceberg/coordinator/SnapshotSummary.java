package io.millrace.feature.iceberg.coordinator;

import io.millrace.common.TopicId;
import io.millrace.feature.iceberg.table.metadata.OffsetRange;
import io.millrace.feature.iceberg.table.metadata.TableFile;
import io.millrace.feature.iceberg.table.metadata.TableVersion;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** Builds the Iceberg summary of a snapshot, including the offset ranges that it added. Stateless. */
final class SnapshotSummary {
    private SnapshotSummary() {}

    static Map<String, String> of(
            TableVersion before,
            List<TableFile> added,
            List<TableFile> removed,
            TopicId topic,
            List<OffsetRange> ranges) {
        List<TableFile> kept = before.currentFiles();
        Map<String, String> summary = new HashMap<>();
        put(summary, "data-files", file -> file.isDeleteFile() ? 0 : 1, kept, added, removed, "deleted-data-files");
        put(summary, "records", file -> rows(file, false), kept, added, removed, "deleted-records");
        put(summary, "files-size", file -> file.file().sizeBytes(), kept, added, removed, "removed-files-size");
        put(summary, "delete-files", file -> file.isDeleteFile() ? 1 : 0, kept, added, removed, "removed-delete-files");
        put(summary, "position-deletes", file -> rows(file, true), kept, added, removed, "removed-position-deletes");
        summary.put("total-equality-deletes", "0");
        summary.put("millrace.topic.id", topic.toString());
        if (!ranges.isEmpty()) {
            summary.put("millrace.offsets.from", offsets(ranges, OffsetRange::fromInclusive));
            summary.put("millrace.offsets.to", offsets(ranges, OffsetRange::toExclusive));
            summary.put("millrace.epochs", offsets(ranges, OffsetRange::leaderEpoch));
        }
        return summary;
    }

    private static long rows(TableFile file, boolean isDeletes) {
        return file.isDeleteFile() == isDeletes ? file.file().rowCount() : 0;
    }

    private static void put(
            Map<String, String> summary,
            String name,
            ToLongFunction<TableFile> figure,
            List<TableFile> kept,
            List<TableFile> added,
            List<TableFile> removed,
            String nameOfRemoved) {
        long more = added.stream().mapToLong(figure).sum();
        long less = removed.stream().mapToLong(figure).sum();
        if (more > 0) {
            summary.put("added-" + name, Long.toString(more));
        }
        if (less > 0) {
            summary.put(nameOfRemoved, Long.toString(less));
        }
        summary.put(
                "total-" + name, Long.toString(kept.stream().mapToLong(figure).sum() + more - less));
    }

    private static String offsets(List<OffsetRange> ranges, ToLongFunction<OffsetRange> offset) {
        return ranges.stream()
                .map(range -> range.partition() + ":" + offset.applyAsLong(range))
                .collect(Collectors.joining(","));
    }
}
