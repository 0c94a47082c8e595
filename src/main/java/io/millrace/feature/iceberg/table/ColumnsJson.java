package io.millrace.feature.iceberg.table;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.millrace.feature.iceberg.table.ColumnType.Decimal;
import io.millrace.feature.iceberg.table.ColumnType.ListOf;
import io.millrace.feature.iceberg.table.ColumnType.MapOf;
import io.millrace.feature.iceberg.table.ColumnType.Plain;
import io.millrace.feature.iceberg.table.ColumnType.Struct;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Serializes columns as JSON, either as an Iceberg schema ({@link #schema}) or in full, with their sources and the last
 * column ID, for the table state ({@link #write}, {@link #read}). Stateless.
 */
public final class ColumnsJson {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final Pattern DECIMAL = Pattern.compile("decimal\\((\\d+), *(\\d+)\\)");

    private ColumnsJson() {}

    /** Returns the schema struct for Iceberg table metadata, without its {@code schema-id}. */
    public static ObjectNode schema(TableColumns columns) {
        return struct(columns.columns(), false);
    }

    public static ObjectNode write(TableColumns columns) {
        return struct(columns.columns(), true).put("last-column-id", columns.lastColumnId());
    }

    /** Parses the output of {@link #write}. Throws {@link IllegalArgumentException} for any other input. */
    public static TableColumns read(JsonNode json) {
        return new TableColumns(columns(json), json.path("last-column-id").intValue());
    }

    private static ObjectNode struct(List<Column> columns, boolean whole) {
        ObjectNode json = NODES.objectNode().put("type", "struct");
        ArrayNode fields = json.putArray("fields");
        for (Column column : columns) {
            ObjectNode field = fields.addObject()
                    .put("id", column.id())
                    .put("name", column.name())
                    .put("required", column.required());
            field.set("type", type(column.type(), whole));
            if (whole) {
                column.sources().forEach(field.putArray("sources")::add);
            }
        }
        return json;
    }

    private static JsonNode type(ColumnType type, boolean whole) {
        return switch (type) {
            case Struct struct -> struct(struct.columns(), whole);
            case ListOf list -> {
                ObjectNode json = NODES.objectNode().put("type", "list");
                part(json, "element", list.element(), whole);
                yield json.put("element-required", list.element().required());
            }
            case MapOf map -> {
                ObjectNode json = NODES.objectNode().put("type", "map");
                part(json, "key", map.key(), whole);
                part(json, "value", map.value(), whole);
                yield json.put("value-required", map.value().required());
            }
            case Decimal(int precision, int scale) -> NODES.textNode("decimal(" + precision + ", " + scale + ")");
            case Plain plain -> NODES.textNode(plain.name().toLowerCase(Locale.ROOT));
        };
    }

    private static void part(ObjectNode json, String name, Column part, boolean whole) {
        json.put(name + "-id", part.id()).set(name, type(part.type(), whole));
    }

    private static List<Column> columns(JsonNode struct) {
        List<Column> columns = new ArrayList<>();
        for (JsonNode field : struct.path("fields")) {
            List<String> sources = new ArrayList<>();
            field.path("sources").forEach(source -> sources.add(source.textValue()));
            columns.add(new Column(
                    field.path("id").intValue(),
                    field.path("name").textValue(),
                    type(field.path("type")),
                    field.path("required").booleanValue(),
                    sources));
        }
        return columns;
    }

    private static ColumnType type(JsonNode json) {
        if (json.isTextual()) {
            Matcher decimal = DECIMAL.matcher(json.textValue());
            return decimal.matches()
                    ? new Decimal(Integer.parseInt(decimal.group(1)), Integer.parseInt(decimal.group(2)))
                    : Plain.valueOf(json.textValue().toUpperCase(Locale.ROOT));
        }
        return switch (json.path("type").asText()) {
            case "struct" -> new Struct(columns(json));
            case "list" -> new ListOf(part(json, "element"));
            case "map" -> new MapOf(part(json, "key"), part(json, "value"));
            default -> throw new IllegalArgumentException("unknown column type: " + json);
        };
    }

    private static Column part(JsonNode json, String name) {
        boolean required = name.equals("key") || json.path(name + "-required").booleanValue();
        return new Column(json.path(name + "-id").intValue(), name, type(json.path(name)), required, List.of(name));
    }
}
