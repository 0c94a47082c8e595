package io.millrace.table.rows;

import io.millrace.common.Outcome;
import io.millrace.common.Outcome.Done;
import io.millrace.common.Outcome.Refused;
import io.millrace.common.Quoted;
import io.millrace.record.RecordHeader;
import io.millrace.schema.FramedPayload;
import io.millrace.schema.JsonForm;
import io.millrace.schema.MisfitException;
import io.millrace.schema.ParsedSchema;
import io.millrace.schema.RowFormat;
import io.millrace.schema.SchemaTag;
import io.millrace.schema.Shape;
import io.millrace.schema.WireFormat;
import io.millrace.table.Column;
import io.millrace.table.ColumnType.Plain;
import io.millrace.table.SourceSchemas;
import io.millrace.table.TableColumns;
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

/** The keys or the values of a range: which schema each has, and which columns it fills. Confined to its translation. */
final class RowSide {
    /** Ids of a registry are counted from 1 or from 100,001; what is above is bytes that begin with a zero. */
    private static final int MAX_SCHEMA_ID = 1 << 24;

    /** Schemas that are remembered: bytes can look as if each had another one. */
    private static final int MAX_SCHEMAS = 10_000;

    private final String name;
    private final String header;
    private final String columnName;
    private final RowSchemas registry;
    private final Map<SchemaTag, Outcome<ParsedSchema>> schemas = new HashMap<>();
    private final Map<RowFormat, Placement> placements = new HashMap<>();
    private final Map<RowFormat, MisfitException> misfits = new HashMap<>();
    private final Set<SchemaTag> used = new HashSet<>();
    private final Optional<Outcome<SchemaTag>> unnamed;
    private @Nullable PlainRows textFormat;

    private RowSide(String name, String header, String columnName, RowSchemas registry) {
        this.name = name;
        this.header = header;
        this.columnName = columnName;
        this.registry = registry;
        this.unnamed = registry.unnamed(header.equals(WireFormat.KEY_HEADER));
    }

    static RowSide keys(RowSchemas registry) {
        return new RowSide("key", WireFormat.KEY_HEADER, TableColumns.KEY, registry);
    }

    static RowSide values(RowSchemas registry) {
        return new RowSide("value", WireFormat.VALUE_HEADER, "value", registry);
    }

    /** A key or a value, and how it is read. */
    record Payload(RowFormat format, FramedPayload framed) {}

    /** What a payload is; it throws a sentence when its schema cannot be had. */
    Payload payload(ByteBuffer payload, List<RecordHeader> headers, TableColumns table)
            throws IOException, MisfitException {
        Optional<FramedPayload> framed = framed(payload, headers);
        if (framed.isPresent()) {
            Outcome<ParsedSchema> schema = schema(framed.get().tag());
            boolean isNumber = WireFormat.mayBeNumber(payload, framed.get())
                    && !(schema instanceof Done<ParsedSchema> done
                            && done.value().decode(framed.get(), JsonForm.PLAIN) instanceof Done<String>);
            if (!isNumber) {
                if (schema instanceof Refused<ParsedSchema> refused) {
                    throw new MisfitException(refused.refusal().message());
                }
                if (used.size() <= SourceSchemas.MAX) {
                    used.add(framed.get().tag());
                }
                return new Payload(((Done<ParsedSchema>) schema).value().rows(framed.get()), framed.get());
            }
        }
        if (framed.isEmpty() && unnamed.isPresent() && unnamed.get() instanceof Refused<SchemaTag> refused) {
            throw new MisfitException(refused.refusal().message());
        }
        return new Payload(plainFormat(payload, table), PlainRows.framed(payload));
    }

    /** What names the payload's schema; empty when nothing does. */
    Optional<FramedPayload> framed(ByteBuffer payload, List<RecordHeader> headers) {
        ByteBuffer tag = null;
        for (RecordHeader each : headers) {
            tag = each.key().equals(header) ? each.value() : tag;
        }
        return WireFormat.read(payload, tag)
                .filter(framed ->
                        !(framed.tag() instanceof SchemaTag.Id named) || (named.id() > 0 && named.id() < MAX_SCHEMA_ID))
                .or(() -> unnamed.filter(found -> found instanceof Done<SchemaTag>)
                        .map(found -> WireFormat.whole(((Done<SchemaTag>) found).value(), payload)));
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

    /** Text goes to a column of bytes when there is one and none of text: then it is text by chance. */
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
                .map(tag -> tag instanceof SchemaTag.Id byId
                        ? Integer.toString(byId.id())
                        : ((SchemaTag.Guid) tag).guid().toString())
                .collect(Collectors.toSet());
    }

    /** Removes the columns that an empty table took from a registered subject. Payloads without a schema would leave them null. */
    TableColumns withoutExpectedColumns(TableColumns table) {
        if (!placements.isEmpty()) {
            return table;
        }
        boolean isKey = header.equals(WireFormat.KEY_HEADER);
        return new TableColumns(
                table.columns().stream()
                        .filter(column -> TableColumns.FIRST.columns().contains(column)
                                || column.sources().contains("key") != isKey)
                        .toList(),
                table.lastColumnId());
    }

    /** The table with columns for such payloads, where they were not looked for before. */
    TableColumns grow(TableColumns table, RowFormat format) throws MisfitException {
        if (placements.containsKey(format)) {
            return table;
        }
        MisfitException known = misfits.get(format);
        if (known != null) {
            throw known;
        }
        try {
            ColumnGrowth.Grown grown = grown(table, format.shape());
            placements.put(format, grown.placement());
            return grown.table();
        } catch (MisfitException misfit) {
            misfits.put(format, misfit);
            throw misfit;
        }
    }

    private ColumnGrowth.Grown grown(TableColumns table, Shape shape) throws MisfitException {
        boolean isKey = header.equals(WireFormat.KEY_HEADER);
        return shape instanceof Shape.Fields fields && !isKey
                ? ColumnGrowth.withFields(table, fields)
                : ColumnGrowth.withColumn(
                        table,
                        name,
                        columnName,
                        shape,
                        isKey ? keyPlace(table) : table.columns().size());
    }

    /** In front of the headers, as people look for it there. */
    private static int keyPlace(TableColumns table) {
        int place = 0;
        while (!table.columns().get(place).name().equals(TableColumns.HEADERS)) {
            place++;
        }
        return place;
    }

    /** Reads a payload into its columns, which {@link #grow} found before. */
    void read(Payload payload, RowFile file) throws MisfitException {
        Placement placement = Objects.requireNonNull(placements.get(payload.format()));
        payload.format().read(payload.framed(), file.cell(placement));
    }

    /** The reason for a record to be rejected. */
    String reason(Optional<FramedPayload> framed, MisfitException misfit) {
        String schema = framed.map(each -> " with schema " + each.tag()).orElse("");
        return "The " + name + schema + " cannot be converted to table columns: "
                + Quoted.ended(String.valueOf(misfit.getMessage()));
    }
}
