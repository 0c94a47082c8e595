package io.millrace.feature.iceberg.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.millrace.feature.iceberg.coordinator.TopicTable;
import io.millrace.feature.iceberg.runtime.TableLag;
import io.millrace.feature.iceberg.table.Column;
import io.millrace.feature.iceberg.table.ColumnsJson;
import io.millrace.feature.iceberg.table.DataFile;
import io.millrace.feature.iceberg.table.TableColumns;
import io.millrace.feature.iceberg.table.metadata.TableFile;
import io.millrace.feature.iceberg.table.metadata.TableSnapshot;
import io.millrace.feature.iceberg.table.metadata.TableVersion;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToLongFunction;

/** Renders tables as JSON for the admin API and the console. Stateless. */
final class TableView {
    private static final int MAX_SNAPSHOTS = 50;
    private static final int MAX_REASONS = 20;

    private TableView() {}

    /** Renders one row of the table list. */
    static JsonObject summary(TopicTable table, TableLag standing) {
        return new JsonObject()
                .put("name", table.head().name())
                .put("mode", table.head().isUpsert() ? "latest" : "all")
                .put("rows", TableFile.liveRows(table.rows().currentFiles()))
                .put("bytes", sum(table.rows(), DataFile::sizeBytes))
                .put("files", table.rows().currentFiles().size())
                .put("rejected", sum(table.rejected(), DataFile::rowCount))
                .put("lag_records", standing.lagRecords())
                .put("lag_known", standing.lagKnown())
                .put("lag_ms", standing.lagMs())
                .put("lost_records", table.head().lostOffsets())
                .put("trouble", standing.error())
                .put("committed_ms", table.head().committedMs())
                .put("created_ms", table.head().createdMs());
    }

    private static long sum(TableVersion version, ToLongFunction<DataFile> figure) {
        return version.currentFiles().stream()
                .mapToLong(file -> figure.applyAsLong(file.file()))
                .sum();
    }

    /** The details of a table. Columns reveal schemas; rejection reasons reveal schemas and quote records. */
    static JsonObject details(
            TopicTable table, TableLag standing, String metadataAddress, boolean seesSchemas, boolean seesRecords) {
        boolean seesReasons = seesSchemas && seesRecords;
        JsonArray partitions = new JsonArray();
        table.head()
                .endOffsets()
                .forEach((partition, end) -> partitions.add(
                        new JsonObject().put("partition", partition).put("end_offset", end.offset())));
        return summary(table, standing)
                .put("lost_ms", table.head().lostMs())
                .put("metadata_location", metadataAddress)
                .put("partitions", partitions)
                .put("columns", seesSchemas ? columns(table.rows().columns()) : new JsonArray())
                .put("columns_hidden", !seesSchemas)
                .put("note", seesSchemas ? note(table.rows().columns()) : "")
                .put("snapshots", snapshots(table.rows()))
                .put("reasons", seesReasons ? reasons(table.rejected()) : new JsonArray())
                .put("reasons_hidden", !seesReasons);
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
    private static JsonArray reasons(TableVersion rejected) {
        Map<String, Long> counts = new HashMap<>();
        rejected.currentFiles()
                .forEach(file -> file.reasons().forEach((reason, count) -> counts.merge(reason, count, Long::sum)));
        return new JsonArray(counts.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(MAX_REASONS)
                .map(reason -> new JsonObject().put("reason", reason.getKey()).put("records", reason.getValue()))
                .toList());
    }

    private static JsonArray columns(TableColumns columns) {
        JsonArray found = new JsonArray();
        JsonNode fields = ColumnsJson.schema(columns).path("fields");
        for (int index = 0; index < columns.columns().size(); index++) {
            Column column = columns.columns().get(index);
            found.add(new JsonObject()
                    .put("id", column.id())
                    .put("name", column.name())
                    .put("type", type(fields.path(index).path("type")))
                    .put("required", column.required())
                    .put("from", new JsonArray(column.sources())));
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
    private static JsonArray snapshots(TableVersion version) {
        List<TableSnapshot> listed = version.listedSnapshots();
        JsonArray found = new JsonArray();
        for (int index = listed.size() - 1; index >= Math.max(0, listed.size() - MAX_SNAPSHOTS); index--) {
            TableSnapshot snapshot = listed.get(index);
            JsonObject summary = new JsonObject();
            snapshot.summary().forEach(summary::put);
            found.add(new JsonObject()
                    .put("id", version.snapshotId(snapshot.sequence()))
                    .put("time_ms", snapshot.timestampMs())
                    .put("operation", snapshot.operation().name().toLowerCase(Locale.ROOT))
                    .put("summary", summary));
        }
        return found;
    }
}
