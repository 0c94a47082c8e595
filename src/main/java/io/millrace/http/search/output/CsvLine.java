package io.millrace.http.search.output;

import io.millrace.filter.CandidateRecord;
import io.millrace.filter.PayloadFormat;
import io.millrace.filter.Payloads;
import io.millrace.record.RecordBatch;
import io.millrace.record.RecordHeader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A record as one line for spreadsheets: where and when it is, its key, its headers, and its value or the fields of it that were asked
 * for. Texts that a spreadsheet would take for a formula begin with an apostrophe, which tells it that they are text.
 *
 * <p>Confined to one worker at a time.
 */
public final class CsvLine implements MatchWriter {
    /** Spreadsheets take a file without it for one of their old character sets. */
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    /** The start of a cell that a spreadsheet would evaluate. */
    private static final Pattern FORMULA = Pattern.compile(" *[=＝]|[+@＋－＠\\t\\r-]");

    private static final Pattern NUMBER = Pattern.compile("[+-]?[0-9]+(\\.[0-9]+)?([eE][+-]?[0-9]+)?");

    private final List<FieldPath> fields;

    public CsvLine(List<FieldPath> fields) {
        this.fields = List.copyOf(fields);
    }

    /** The first line. */
    public String head() {
        StringJoiner line = new StringJoiner(",", BYTE_ORDER_MARK, "\r\n");
        line.add("partition").add("offset").add("time").add("key");
        if (fields.isEmpty()) {
            line.add("value");
        }
        fields.forEach(field -> line.add(cell(field.text())));
        return line.add("headers").toString();
    }

    @Override
    public byte[] write(RecordBatch batch, CandidateRecord record) {
        StringJoiner line = new StringJoiner(",", "", "\r\n");
        line.add(Integer.toString(record.partition()))
                .add(Long.toString(record.offset()))
                .add(Instant.ofEpochMilli(record.timestampMs()).toString())
                .add(cell(text(record.key())));
        if (fields.isEmpty()) {
            line.add(cell(text(record.value())));
        }
        fields.forEach(field -> line.add(
                cell(field.in(record.key(), record.value()).map(CsvLine::plain).orElse(""))));
        StringJoiner headers = new StringJoiner("; ");
        for (RecordHeader header : record.headers()) {
            headers.add(header.key() + "=" + text(header.value()));
        }
        return line.add(cell(headers.toString())).toString().getBytes(StandardCharsets.UTF_8);
    }

    private static String text(@Nullable ByteBuffer payload) {
        return Payloads.text(payload, PayloadFormat.of(payload), Integer.MAX_VALUE);
    }

    /** A string of JSON without its quotation marks; everything else as it is. */
    private static String plain(String json) {
        try (var parser = RecordJson.JSON.createParser(json)) {
            return json.startsWith("\"") && parser.nextToken() != null ? parser.getText() : json;
        } catch (java.io.IOException cut) {
            return json;
        }
    }

    /** A text as one cell. Only its start is guarded, so a CSV parser gets the rest unchanged; common separators in it are quoted. */
    public static String cell(String text) {
        boolean formula =
                FORMULA.matcher(text).lookingAt() && !NUMBER.matcher(text).matches();
        String safe = formula ? "'" + text : text;
        boolean quoted = safe.chars().anyMatch(each -> ",;|\t\"\n\r".indexOf(each) >= 0);
        return quoted ? '"' + safe.replace("\"", "\"\"") + '"' : safe;
    }
}
