package io.millrace.cli.csv;

import io.millrace.cli.csv.CellParser.InvalidCell;
import io.millrace.cli.csv.CsvRows.Row;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;

/** Converts the rows of CSV input to the parts of records, one row at a time. Not thread-safe. */
public final class CsvRecords {
    /** The parts of one record; an empty part is not given by the row. {@code line} is where the row starts. */
    public record CsvRecord(
            long line,
            Optional<String> key,
            String json,
            Optional<Integer> partition,
            Optional<Long> timestampMs,
            Map<String, Optional<String>> headers) {}

    /**
     * What the conversion depends on, besides the CSV options.
     *
     * @param nullMarker the text of cells that are null
     */
    public record Target(int partitionCount, SchemaColumns schema, Optional<String> nullMarker) {}

    /** A column of the value; {@code prefix} is its JSON name and a colon. */
    private record Field(int index, String prefix, ColumnType type) {}

    @FunctionalInterface
    private interface Conversion<T> {
        T of(String cell) throws InvalidCell;
    }

    private final Target target;
    private final CsvRows rows;
    private final CsvHeader header;
    private final CellParser parser;
    private final Optional<Integer> keyColumn;
    private final Optional<Integer> partitionColumn;
    private final Optional<Integer> timestampColumn;
    private final List<Integer> headerColumns;
    private final List<Field> fields = new ArrayList<>();
    private final StringBuilder json = new StringBuilder();

    /** Reads the header. Fails the command if it lacks a column that the options name. */
    public CsvRecords(InputStream utf8, CsvOptions options, Target target) throws IOException {
        this.target = target;
        this.rows = new CsvRows(utf8, options);
        CsvHeader names = CsvHeader.read(rows, options);
        this.header = names;
        this.parser = new CellParser(options, rows.dialect());
        this.keyColumn = options.keyColumn.map(name -> names.indexOf(name, "--key-column"));
        this.partitionColumn = options.partitionColumn.map(name -> names.indexOf(name, "--partition-column"));
        this.timestampColumn = options.timestampColumn.map(name -> names.indexOf(name, "--timestamp-column"));
        this.headerColumns = options.headerColumns.stream()
                .map(name -> names.indexOf(name, "--header-column"))
                .toList();
        chooseFields(options);
    }

    /** A column with another purpose stays in the value, unless there is a schema that has no such field. */
    private void chooseFields(CsvOptions options) {
        options.types.keySet().forEach(name -> header.indexOf(name, "--column-type"));
        Map<String, ColumnType> schemaTypes = target.schema().fields();
        Set<Integer> omitted = new HashSet<>();
        if (!schemaTypes.isEmpty()) {
            omitted.addAll(headerColumns);
            List.of(keyColumn, partitionColumn, timestampColumn).forEach(column -> column.ifPresent(omitted::add));
            omitted.removeIf(index -> schemaTypes.containsKey(header.names().get(index)));
        }
        options.omittedColumns.forEach(name -> omitted.add(header.indexOf(name, "--omit-column")));
        for (int index = 0; index < header.names().size(); index++) {
            String name = header.names().get(index);
            if (!name.isEmpty() && !omitted.contains(index)) {
                ColumnType type = options.types.getOrDefault(name, schemaTypes.getOrDefault(name, ColumnType.STRING));
                fields.add(new Field(index, CellParser.string(name) + ":", type));
            }
        }
    }

    /** Leaves the string columns out of later values, for a caller that only checks the rows. They cannot be invalid. */
    public void omitStrings() {
        fields.removeIf(field -> field.type() == ColumnType.STRING);
    }

    /** Returns the number of blank rows that were skipped between other rows. */
    public long blankRows() {
        return rows.blankRows();
    }

    /** Returns the next record that starts on a selected line. Fails the command if its row is invalid. */
    public Optional<CsvRecord> next(LongPredicate isSelected) throws IOException {
        Optional<Row> row = rows.next();
        while (row.isPresent() && !isSelected.test(row.get().line())) {
            row = rows.next();
        }
        return row.map(this::record);
    }

    private CsvRecord record(Row row) {
        header.check(row);
        Map<String, Optional<String>> headers = new LinkedHashMap<>();
        headerColumns.forEach(index -> headers.put(header.names().get(index), nonNull(row, index)));
        return new CsvRecord(
                row.line(),
                keyColumn.flatMap(index -> key(row, index)),
                value(row),
                partitionColumn.map(
                        index -> convert(row, index, cell -> CellParser.partition(cell, target.partitionCount()))),
                timestampColumn.map(index -> convert(row, index, parser::timestampMs)),
                headers);
    }

    /** With a key schema, the key is JSON. */
    private Optional<String> key(Row row, int index) {
        Optional<String> text = nonNull(row, index).filter(cell -> !cell.isEmpty());
        Optional<ColumnType> type = target.schema().key();
        return text.isEmpty() || type.isEmpty() ? text : convert(row, index, cell -> parser.json(cell, type.get()));
    }

    /** A blank cell that is no string is null. With a schema it is left out, so that the field's default applies. */
    private String value(Row row) {
        json.setLength(0);
        json.append('{');
        for (Field field : fields) {
            Optional<String> value = nonNull(row, field.index()).isEmpty()
                    ? Optional.of("null")
                    : convert(row, field.index(), cell -> parser.json(cell, field.type()));
            if (value.isPresent() || target.schema().fields().isEmpty()) {
                json.append(json.length() > 1 ? "," : "").append(field.prefix()).append(value.orElse("null"));
            }
        }
        return json.append('}').toString();
    }

    private Optional<String> nonNull(Row row, int index) {
        Optional<String> cell = Optional.of(row.cells().get(index));
        return cell.equals(target.nullMarker()) ? Optional.empty() : cell;
    }

    private <T> T convert(Row row, int index, Conversion<T> conversion) {
        String cell = row.cells().get(index);
        try {
            return conversion.of(cell);
        } catch (InvalidCell invalid) {
            throw CsvError.at(
                    row.line(),
                    CsvError.quote(cell) + " in column "
                            + CsvError.quote(header.names().get(index)) + " " + invalid.getMessage());
        }
    }
}
