package io.millrace.feature.search.output;

import io.millrace.filter.CandidateRecord;
import io.millrace.filter.PayloadFormat;
import io.millrace.filter.Payloads;
import io.millrace.http.cluster.TransactionState;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordHeader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Writes a record as a CSV row: its location, timestamp, key, headers, and its value or the requested fields. Text that
 * a spreadsheet would evaluate as a formula is prefixed with an apostrophe.
 *
 * <p>Immutable.
 */
public final class CsvLine implements MatchWriter {
    /** Without it, spreadsheets assume a legacy character set. */
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    /** The start of a cell that a spreadsheet would evaluate. */
    private static final Pattern FORMULA = Pattern.compile(" *[=＝]|[+@＋－＠\\t\\r-]");

    private static final Pattern NUMBER = Pattern.compile("[+-]?[0-9]+(\\.[0-9]+)?([eE][+-]?[0-9]+)?");

    private final List<FieldPath> fields;

    private final boolean hasTransactionStates;

    public CsvLine(List<FieldPath> fields, boolean hasTransactionStates) {
        this.hasTransactionStates = hasTransactionStates;
        this.fields = List.copyOf(fields);
    }

    /** Returns the header row. */
    public String headerRow() {
        StringJoiner line = new StringJoiner(",", BYTE_ORDER_MARK, "\r\n");
        line.add("partition").add("offset").add("time").add("key");
        if (fields.isEmpty()) {
            line.add("value");
        }
        fields.forEach(field -> line.add(cell(field.text())));
        line.add("headers");
        return (hasTransactionStates ? line.add("transaction_state") : line).toString();
    }

    @Override
    public byte[] write(RecordBatch batch, CandidateRecord record, TransactionState transaction) {
        StringJoiner line = new StringJoiner(",", "", "\r\n");
        line.add(Integer.toString(record.partition()))
                .add(Long.toString(record.offset()))
                .add(Instant.ofEpochMilli(record.timestampMs()).toString())
                .add(cell(text(record.key())));
        if (fields.isEmpty()) {
            line.add(cell(text(record.value())));
        }
        FieldPath.read(fields, record)
                .forEach(field -> line.add(cell(field.map(FieldValue::text).orElse(""))));
        StringJoiner headers = new StringJoiner("; ");
        for (RecordHeader header : record.headers()) {
            headers.add(header.key() + "=" + text(header.value()));
        }
        line.add(cell(headers.toString()));
        if (hasTransactionStates) {
            line.add(Objects.requireNonNullElse(transaction.label(), ""));
        }
        return line.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static String text(@Nullable ByteBuffer payload) {
        return Payloads.text(payload, PayloadFormat.of(payload), Integer.MAX_VALUE);
    }

    /**
     * Formats text as one cell. Only its start is guarded, so a CSV parser gets the rest unchanged; common separators
     * in it are quoted.
     */
    public static String cell(String text) {
        boolean formula =
                FORMULA.matcher(text).lookingAt() && !NUMBER.matcher(text).matches();
        String safe = formula ? "'" + text : text;
        boolean quoted = safe.chars().anyMatch(each -> ",;|\t\"\n\r".indexOf(each) >= 0);
        return quoted ? '"' + safe.replace("\"", "\"\"") + '"' : safe;
    }
}
