package io.millrace.feature.iceberg.table.rows;

import io.millrace.common.Outcome;
import io.millrace.common.Outcome.Done;
import io.millrace.common.Outcome.Refused;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.feature.iceberg.table.Column;
import io.millrace.feature.iceberg.table.ColumnType.Plain;
import io.millrace.feature.iceberg.table.SourceSchemas;
import io.millrace.feature.iceberg.table.TableColumns;
import io.millrace.feature.schemas.type.FramedPayload;
import io.millrace.feature.schemas.type.JsonForm;
import io.millrace.feature.schemas.type.ParsedSchema;
import io.millrace.feature.schemas.type.RowFormat;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import io.millrace.feature.schemas.type.Shape;
import io.millrace.feature.schemas.type.WireFormat;
import io.millrace.log.record.RecordHeader;
import io.millrace.log.record.SchemaTag;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Translates either the keys or the values of a range: resolves the schema of each payload and maps it to columns.
 * Confined to its translation.
 */
final class PayloadTranslator {
    /** Registry IDs start at 1 or 100,001. A far larger ID is just a payload that starts with a zero byte. */
    private static final int MAX_SCHEMA_ID = 1 << 24;

    /** Bounds the schema cache, because arbitrary payloads can each appear to have a different schema ID. */
    private static final int MAX_SCHEMAS = 10_000;

    private final String name;
    private final String header;
    private final String columnName;
    private final RowSchemas registry;
    private final Map<SchemaTag, Outcome<ParsedSchema>> schemas = new HashMap<>();
    private final Map<RowFormat, ColumnMapping> mappings = new HashMap<>();
    private final Map<RowFormat, SchemaMismatchException> mismatches = new HashMap<>();
    private final Set<SchemaTag> used = new HashSet<>();
    private final Optional<Outcome<SchemaTag>> defaultSchema;
    private @Nullable PlainRows textFormat;

    private PayloadTranslator(String name, String header, String columnName, RowSchemas registry) {
        this.name = name;
        this.header = header;
        this.columnName = columnName;
        this.registry = registry;
        this.defaultSchema = registry.defaultSchema(header.equals(WireFormat.KEY_HEADER));
    }

    static PayloadTranslator keys(RowSchemas registry) {
        return new PayloadTranslator("key", WireFormat.KEY_HEADER, TableColumns.KEY, registry);
    }

    static PayloadTranslator values(RowSchemas registry) {
        return new PayloadTranslator("value", WireFormat.VALUE_HEADER, "value", registry);
    }

    /** A key or value and the format for reading it. */
    record Payload(RowFormat format, FramedPayload framed) {}

    /** Determines a payload's format. Throws {@link SchemaMismatchException} if its schema cannot be resolved. */
    Payload payload(ByteBuffer payload, List<RecordHeader> headers, TableColumns table)
            throws IOException, SchemaMismatchException {
        Optional<FramedPayload> framed = framed(payload, headers);
        if (framed.isPresent()) {
            Outcome<ParsedSchema> schema = schema(framed.get().tag());
            boolean isNumber = WireFormat.mayBeNumber(payload, framed.get())
                    && !(schema instanceof Done<ParsedSchema> done
                            && done.value().decode(framed.get(), JsonForm.PLAIN) instanceof Done<String>);
            if (!isNumber) {
                if (schema instanceof Refused<ParsedSchema> refused) {
                    throw new SchemaMismatchException(refused.error().message());
                }
                if (used.size() <= SourceSchemas.MAX) {
                    used.add(framed.get().tag());
                }
                return new Payload(schema.orElseThrow().rowFormat(framed.get()), framed.get());
            }
        }
        if (framed.isEmpty()
                && defaultSchema.isPresent()
                && defaultSchema.get() instanceof Refused<SchemaTag> refused) {
            throw new SchemaMismatchException(refused.error().message());
        }
        return new Payload(plainFormat(payload, table), PlainRows.framed(payload));
    }

    /** Returns the payload with its schema ID, or empty if it has none. */
    Optional<FramedPayload> framed(ByteBuffer payload, List<RecordHeader> headers) {
        ByteBuffer tag = null;
        for (RecordHeader each : headers) {
            tag = each.key().equals(header) ? each.value() : tag;
        }
        return WireFormat.read(payload, tag)
                .filter(framed ->
                        !(framed.tag() instanceof SchemaTag.Id named) || (named.id() > 0 && named.id() < MAX_SCHEMA_ID))
                .or(() -> defaultSchema
                        .filter(found -> found instanceof Done<SchemaTag>)
                        .map(found -> WireFormat.unprefixed(found.orElseThrow(), payload)));
    }

    private Outcome<ParsedSchema> schema(SchemaTag tag) throws IOException {
        Outcome<ParsedSchema> known = schemas.get(tag);
        if (known == null) {
            if (schemas.size() >= MAX_SCHEMAS) {
                schemas.clear();
            }
            known = registry.find(tag);
            schemas.put(tag, known);
        }
        return known;
    }

    /**
     * Text is stored as binary if the table has a binary column and no string column, because it is then text only by
     * coincidence.
     */
    private PlainRows plainFormat(ByteBuffer payload, TableColumns table) {
        if (!PlainText.isText(PlainRows.bytes(payload))) {
            return PlainRows.BYTES;
        }
        PlainRows known = textFormat;
        if (known == null) {
            known = hasColumn(table, Plain.BINARY) && !hasColumn(table, Plain.STRING)
                    ? PlainRows.BYTES
                    : PlainRows.TEXT;
            textFormat = known;
        }
        return known;
    }

    private boolean hasColumn(TableColumns table, Plain type) {
        for (Column column : table.columns()) {
            if (column.type() == type && column.sources().contains(name)) {
                return true;
            }
        }
        return false;
    }

    /** The IDs and GUIDs of the schemas that payloads were read with. */
    Set<String> usedSchemas() {
        return used.stream()
                .map(tag -> switch (tag) {
                    case SchemaTag.Id(int id) -> Integer.toString(id);
                    case SchemaTag.Guid named -> named.guid().toString();
                })
                .collect(Collectors.toSet());
    }

    /** Removes the columns that an empty table took from a registered subject. Payloads without a schema would leave them null. */
    TableColumns withoutExpectedColumns(TableColumns table) {
        if (!mappings.isEmpty()) {
            return table;
        }
        boolean isKey = header.equals(WireFormat.KEY_HEADER);
        return new TableColumns(
                table.columns().stream()
                        .filter(column -> TableColumns.INITIAL.columns().contains(column)
                                || column.sources().contains("key") != isKey)
                        .toList(),
                table.lastColumnId());
    }

    /** Returns the schema with the columns that the format needs. Each format is mapped only once. */
    TableColumns evolve(TableColumns table, RowFormat format) throws SchemaMismatchException {
        if (mappings.containsKey(format)) {
            return table;
        }
        SchemaMismatchException known = mismatches.get(format);
        if (known != null) {
            throw known;
        }
        try {
            SchemaEvolution.Evolved grown = evolveForShape(table, format.shape());
            mappings.put(format, grown.mapping());
            return grown.table();
        } catch (SchemaMismatchException misfit) {
            mismatches.put(format, misfit);
            throw misfit;
        }
    }

    private SchemaEvolution.Evolved evolveForShape(TableColumns table, Shape shape) throws SchemaMismatchException {
        boolean isKey = header.equals(WireFormat.KEY_HEADER);
        return shape instanceof Shape.Fields fields && !isKey
                ? SchemaEvolution.withFields(table, fields)
                : SchemaEvolution.withColumn(
                        table,
                        name,
                        columnName,
                        shape,
                        isKey ? keyColumnIndex(table) : table.columns().size());
    }

    /** The key column goes before the headers column, where users expect it. */
    private static int keyColumnIndex(TableColumns table) {
        int place = 0;
        while (!table.columns().get(place).name().equals(TableColumns.HEADERS)) {
            place++;
        }
        return place;
    }

    /** Writes a payload to the columns that {@link #evolve} mapped it to. */
    void read(Payload payload, RowFile file) throws SchemaMismatchException {
        ColumnMapping columnMapping = Objects.requireNonNull(mappings.get(payload.format()));
        payload.format().read(payload.framed(), file.cell(columnMapping));
    }

    /** Returns the rejection reason of a record. */
    String rejectionReason(Optional<FramedPayload> framed, SchemaMismatchException misfit) {
        String schema = framed.map(each -> " with schema " + each.tag()).orElse("");
        return "The " + name + schema + " cannot be converted to table columns: "
                + EmbeddedMessage.asSentence(String.valueOf(misfit.getMessage()));
    }
}
