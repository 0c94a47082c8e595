package io.millrace.feature.iceberg.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.millrace.feature.iceberg.coordinator.TopicTable;
import io.millrace.feature.iceberg.http.TableDetails.Field;
import io.millrace.feature.iceberg.http.TableDetails.Partition;
import io.millrace.feature.iceberg.http.TableDetails.Rejection;
import io.millrace.feature.iceberg.http.TableDetails.Snapshot;
import io.millrace.feature.iceberg.runtime.TableLag;
import io.millrace.feature.iceberg.table.Column;
import io.millrace.feature.iceberg.table.ColumnsJson;
import io.millrace.feature.iceberg.table.DataFile;
import io.millrace.feature.iceberg.table.TableColumns;
import io.millrace.feature.iceberg.table.metadata.TableFile;
import io.millrace.feature.iceberg.table.metadata.TableSnapshot;
import io.millrace.feature.iceberg.table.metadata.TableVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToLongFunction;

/** Describes tables for the admin API and the console. Stateless. */
final class TableView {
    private static final int MAX_SNAPSHOTS = 50;
    private static final int MAX_REASONS = 20;

    private TableView() {}

    /** Renders one row of the table list. */
    static TableSummary summary(TopicTable table, TableLag lag) {
        return new TableSummary(
                table.head().name(),
                table.head().isUpsert() ? "latest" : "all",
                TableFile.liveRows(table.rows().currentFiles()),
                sum(table.rows(), DataFile::sizeBytes),
                table.rows().currentFiles().size(),
                sum(table.rejected(), DataFile::rowCount),
                lag.lagRecords(),
                lag.lagKnown(),
                lag.lagMs(),
                table.head().lostOffsets(),
                lag.error(),
                table.head().committedMs(),
                table.head().createdMs());
    }

    private static long sum(TableVersion version, ToLongFunction<DataFile> figure) {
        return version.currentFiles().stream()
                .mapToLong(file -> figure.applyAsLong(file.file()))
                .sum();
    }

    /** The details of a table. Columns reveal schemas; rejection reasons reveal schemas and quote records. */
    static TableDetails details(
            TopicTable table, TableLag lag, String metadataAddress, boolean seesSchemas, boolean seesRecords) {
        boolean seesReasons = seesSchemas && seesRecords;
        List<Partition> partitions = new ArrayList<>();
        table.head().endOffsets().forEach((partition, end) -> partitions.add(new Partition(partition, end.offset())));
        return new TableDetails(
                summary(table, lag),
                table.head().lostMs(),
                metadataAddress,
                partitions,
                seesSchemas ? columns(table.rows().columns()) : List.of(),
                !seesSchemas,
                seesSchemas ? note(table.rows().columns()) : "",
                snapshots(table.rows()),
                seesReasons ? reasons(table.rejected()) : List.of(),
                !seesReasons);
    }

    /** Explains the nulls in a table that has records both with and without a schema. */
    private static String note(TableColumns columns) {
        boolean hasFields = columns.columns().stream()
                .flatMap(column -> column.sources().stream())
                .anyMatch(source -> source.startsWith(Column.field("")));
        return columns.columns().stream()
                .filter(column -> hasFields && column.sources().contains("value"))
                .findFirst()
                .map(column -> "Records without a schema ID are stored in column " + column.name()
                        + ", and their other columns are null. To decode new records with a schema, set"
                        + " value.schema.subject on the topic.")
                .orElse("");
    }

    /** Returns the rejection reasons, most frequent first. */
    private static List<Rejection> reasons(TableVersion rejected) {
        Map<String, Long> counts = new HashMap<>();
        rejected.currentFiles()
                .forEach(file -> file.reasons().forEach((reason, count) -> counts.merge(reason, count, Long::sum)));
        return counts.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(MAX_REASONS)
                .map(reason -> new Rejection(reason.getKey(), reason.getValue()))
                .toList();
    }

    private static List<Field> columns(TableColumns columns) {
        List<Field> found = new ArrayList<>();
        JsonNode fields = ColumnsJson.schema(columns).path("fields");
        for (int index = 0; index < columns.columns().size(); index++) {
            Column column = columns.columns().get(index);
            found.add(new Field(
                    column.id(),
                    column.name(),
                    type(fields.path(index).path("type")),
                    column.required(),
                    column.sources()));
        }
        return found;
    }

    /** Formats a type in SQL syntax. */
    private static String type(JsonNode type) {
        if (type.isTextual()) {
            return type.textValue();
        }
        return switch (type.path("type").asText()) {
            case "list" -> "list<" + type(type.path("element")) + ">";
            case "map" -> "map<" + type(type.path("key")) + ", " + type(type.path("value")) + ">";
            default -> {
                StringBuilder fields = new StringBuilder();
                type.path("fields")
                        .forEach(field -> fields.append(fields.isEmpty() ? "" : ", ")
                                .append(field.path("name").asText())
                                .append(": ")
                                .append(type(field.path("type"))));
                yield "struct<" + fields + ">";
            }
        };
    }

    /** Returns the snapshots, newest first. */
    private static List<Snapshot> snapshots(TableVersion version) {
        List<TableSnapshot> listed = version.listedSnapshots();
        List<Snapshot> found = new ArrayList<>();
        for (int index = listed.size() - 1; index >= Math.max(0, listed.size() - MAX_SNAPSHOTS); index--) {
            TableSnapshot snapshot = listed.get(index);
            found.add(new Snapshot(
                    version.snapshotId(snapshot.sequence()),
                    snapshot.timestampMs(),
                    snapshot.operation().name().toLowerCase(Locale.ROOT),
                    snapshot.summary()));
        }
        return found;
    }
}
