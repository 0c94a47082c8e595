package io.millrace.feature.iceberg.coordinator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.millrace.feature.iceberg.table.DataFile;
import io.millrace.feature.iceberg.table.DataFile.ColumnMetrics;
import io.millrace.feature.iceberg.table.metadata.OffsetRange;
import io.millrace.feature.iceberg.table.metadata.TableFile;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Converts data file metadata to and from JSON. There may be thousands of columns, so each one's statistics are a
 * compact array: bytes, values, nulls, NaNs, and the lower and upper bound in base64. Stateless.
 */
final class TableFileJson {
    private TableFileJson() {}

    static ObjectNode write(TableFile file) {
        DataFile data = file.file();
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("bytes", data.sizeBytes())
                .put("rows", data.rowCount())
                .put("schema", file.schemaId())
                .put("added", file.addedSequence())
                .put("removed", file.removedSequence())
                .put("order", file.order());
        ArrayNode splits = json.putArray("splits");
        data.splitOffsets().forEach(splits::add);
        ArrayNode ranges = json.putArray("ranges");
        file.ranges()
                .forEach(range -> ranges.addArray()
                        .add(range.partition())
                        .add(range.fromInclusive())
                        .add(range.toExclusive())
                        .add(range.leaderEpoch()));
        if (!file.reasons().isEmpty()) {
            ObjectNode reasons = json.putObject("reasons");
            new TreeMap<>(file.reasons()).forEach(reasons::put);
        }
        if (file.isDeleteFile()) {
            ObjectNode deletes = json.putObject("deletes");
            new TreeMap<>(file.deletes()).forEach(deletes::put);
        }
        ObjectNode columns = json.putObject("columns");
        new TreeMap<>(data.metrics())
                .forEach((id, metrics) -> columns.putArray(id.toString())
                        .add(metrics.sizeBytes())
                        .add(metrics.valueCount())
                        .add(metrics.nullCount())
                        .add(metrics.nanCount())
                        .add(text(metrics.lowerBound()))
                        .add(text(metrics.upperBound())));
        return json;
    }

    private static @Nullable String text(@Nullable ByteBuffer bound) {
        if (bound == null) {
            return null;
        }
        byte[] bytes = new byte[bound.remaining()];
        bound.duplicate().get(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }

    static TableFile read(String name, JsonNode json) {
        List<Long> splits = new ArrayList<>();
        json.path("splits").forEach(split -> splits.add(split.longValue()));
        List<OffsetRange> ranges = new ArrayList<>();
        json.path("ranges")
                .forEach(range -> ranges.add(new OffsetRange(
                        range.path(0).intValue(),
                        range.path(1).longValue(),
                        range.path(2).longValue(),
                        range.path(3).intValue())));
        Map<Integer, ColumnMetrics> metrics = new HashMap<>();
        json.path("columns")
                .properties()
                .forEach(column -> metrics.put(Integer.valueOf(column.getKey()), metrics(column.getValue())));
        return new TableFile(
                new DataFile(
                        name, json.path("bytes").longValue(), json.path("rows").longValue(), metrics, splits),
                json.path("schema").intValue(),
                ranges,
                counts(json.path("reasons")),
                json.path("added").longValue(),
                json.path("removed").longValue(),
                json.path("order").longValue(),
                counts(json.path("deletes")));
    }

    private static Map<String, Long> counts(JsonNode json) {
        Map<String, Long> counts = new HashMap<>();
        json.properties()
                .forEach(each -> counts.put(each.getKey(), each.getValue().longValue()));
        return counts;
    }

    private static ColumnMetrics metrics(JsonNode column) {
        return new ColumnMetrics(
                column.path(0).longValue(),
                column.path(1).longValue(),
                column.path(2).longValue(),
                column.path(3).longValue(),
                bound(column.path(4)),
                bound(column.path(5)));
    }

    private static @Nullable ByteBuffer bound(JsonNode text) {
        return text.isTextual()
                ? ByteBuffer.wrap(Base64.getDecoder().decode(text.textValue())).asReadOnlyBuffer()
                : null;
    }
}
