package io.millrace.http.records;

import static io.millrace.http.records.RecordSyntax.end;
import static io.millrace.http.records.RecordSyntax.expect;
import static io.millrace.http.records.RecordSyntax.malformed;
import static io.millrace.http.records.RecordSyntax.number;
import static io.millrace.http.records.RecordSyntax.unknown;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.log.record.RecordHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Parses records from JSON without building a tree. JSON values remain slices of the input, so they are preserved
 * exactly, down to the last digit of a number. Keys are canonicalized by {@link JsonKey}. Stateless.
 */
public final class RecordParser {
    /** The maximum number of records in a non-streaming request. */
    static final int MAX_RECORDS = 100_000;

    /** The maximum number of headers in all of them. Parsed, a header takes ten times its size. */
    private static final int MAX_HEADERS = 200_000;

    /** Clients of Confluent's REST proxy send these as null for records without a schema. */
    private static final Set<String> SCHEMAS =
            Set.of("key_schema", "key_schema_id", "value_schema", "value_schema_id", "json_notation");

    private RecordParser() {}

    /**
     * Parses a body of the form {@code {"records": [...]}}.
     *
     * @param valuesNeeded whether a record without a value is rejected instead of getting a null value
     */
    public static List<IncomingRecord> records(byte[] body, EmbeddedFormat format, boolean valuesNeeded) {
        return records(body, format, valuesNeeded, null);
    }

    /** As {@link #records(byte[], EmbeddedFormat, boolean)}, also accepting scheduling fields unless {@code schedule} is null. */
    public static List<IncomingRecord> records(
            byte[] body, EmbeddedFormat format, boolean valuesNeeded, @Nullable ScheduleFields schedule) {
        try (JsonParser parser = RecordSyntax.parser(body, 0, body.length)) {
            if (parser.nextToken() == null) {
                throw new RequestRejectedException(
                        ProblemCode.UNPROCESSABLE, "The request body is empty. It must contain records.");
            }
            expect(parser, parser.currentToken(), JsonToken.START_OBJECT, "the request body", 1);
            List<IncomingRecord> records = new ArrayList<>();
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                if (parser.currentName().equals("records")) {
                    expect(parser, parser.nextToken(), JsonToken.START_ARRAY, "records", 1);
                    readAll(parser, body, format, valuesNeeded, schedule, records);
                } else if (SCHEMAS.contains(parser.currentName()) && format.hasSchema()) {
                    parser.nextToken(); // SchemaFields reads them.
                    parser.skipChildren();
                } else if (!SCHEMAS.contains(parser.currentName()) || parser.nextToken() != JsonToken.VALUE_NULL) {
                    throw unknown(parser, "the request body", "records");
                }
            }
            end(parser, 1);
            if (records.isEmpty()) {
                throw new RequestRejectedException(ProblemCode.UNPROCESSABLE, "The request body contains no records.");
            }
            return records;
        } catch (IOException malformed) {
            throw malformed(malformed, 1);
        }
    }

    private static void readAll(
            JsonParser parser,
            byte[] body,
            EmbeddedFormat format,
            boolean valuesNeeded,
            @Nullable ScheduleFields schedule,
            List<IncomingRecord> records)
            throws IOException {
        int headerCount = 0;
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            if (records.size() == MAX_RECORDS) {
                throw new RequestRejectedException(
                        ProblemCode.BODY_TOO_LARGE,
                        "The request body contains more than " + MAX_RECORDS + " records. Send them as NDJSON.");
            }
            try {
                records.add(record(parser, body, 0, format, valuesNeeded, schedule, 1));
            } catch (RequestRejectedException refused) {
                throw RecordSyntax.inRecord(records.size(), refused.problem());
            }
            headerCount += records.get(records.size() - 1).headers().size();
            checkHeaderCount(headerCount);
        }
    }

    /**
     * Parses one line as a record.
     *
     * @param number the line number, for error messages
     */
    public static IncomingRecord line(byte[] bytes, int from, int length, EmbeddedFormat format, long number) {
        try (JsonParser parser = RecordSyntax.parser(bytes, from, length)) {
            parser.nextToken();
            IncomingRecord record = record(parser, bytes, from, format, false, null, number);
            end(parser, number);
            return record;
        } catch (IOException malformed) {
            throw malformed(malformed, number);
        }
    }

    /** Parses the parser's current object. {@code from} is the offset of the parser's input in {@code bytes}. */
    private static IncomingRecord record(
            JsonParser parser,
            byte[] bytes,
            int from,
            EmbeddedFormat format,
            boolean valueNeeded,
            @Nullable ScheduleFields schedule,
            long firstLine)
            throws IOException {
        expect(parser, parser.currentToken(), JsonToken.START_OBJECT, "a record", firstLine);
        ByteBuffer key = null;
        ByteBuffer value = null;
        boolean valued = !valueNeeded;
        List<RecordHeader> headers = List.of();
        List<RecordHeader> timing = List.of();
        Optional<Integer> partition = Optional.empty();
        long timestampMs = IncomingRecord.NOW;
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String field = parser.currentName();
            JsonToken token = parser.nextToken();
            switch (field) {
                case "key" -> key = key(parser, bytes, from, format);
                case "value" -> {
                    value = payload(parser, bytes, from, format, "value");
                    valued = true;
                }
                case "headers" -> headers = headers(parser, firstLine);
                case "partition" ->
                    partition = token == JsonToken.VALUE_NULL
                            ? Optional.empty()
                            : Optional.of((int) number(parser, "partition", Integer.MAX_VALUE));
                case "timestamp" ->
                    timestampMs = token == JsonToken.VALUE_NULL
                            ? IncomingRecord.NOW
                            : number(parser, "timestamp", Long.MAX_VALUE);
                default -> {
                    if (schedule == null || !ScheduleFields.NAMES.contains(field)) {
                        throw unknown(
                                parser,
                                "a record",
                                "headers, key, partition, timestamp, value"
                                        + (schedule == null ? "" : ", " + String.join(", ", ScheduleFields.NAMES)));
                    }
                    timing =
                            concat(timing, schedule.read(parser, field).stream().toList());
                }
            }
        }
        if (!valued) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_REQUEST,
                    "A record has no 'value' field. To send a null value, set it to null.",
                    "Instance does not have required property \"value\"");
        }
        return new IncomingRecord(partition, timestampMs, key, value, concat(headers, timing));
    }

    private static List<RecordHeader> concat(List<RecordHeader> first, List<RecordHeader> second) {
        return second.isEmpty()
                ? first
                : Stream.concat(first.stream(), second.stream()).toList();
    }

    private static @Nullable ByteBuffer key(JsonParser parser, byte[] bytes, int from, EmbeddedFormat format)
            throws IOException {
        ByteBuffer key = payload(parser, bytes, from, format, "key");
        return key == null || format != EmbeddedFormat.JSON ? key : JsonKey.canonicalize(key);
    }

    private static @Nullable ByteBuffer payload(
            JsonParser parser, byte[] bytes, int from, EmbeddedFormat format, String field) throws IOException {
        if (parser.currentToken() == JsonToken.VALUE_NULL) {
            return null;
        }
        if (format == EmbeddedFormat.JSON || format.hasSchema()) {
            return RecordSyntax.slice(parser, bytes, from);
        }
        if (parser.currentToken() != JsonToken.VALUE_STRING) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_RECORD,
                    "In " + format.lowerName() + " format, the record " + field
                            + " must be a string. Use json format for other types.",
                    "Because the embedded format is '" + format.lowerName() + "', the " + field + " must be a string");
        }
        String text = parser.getText();
        return format == EmbeddedFormat.TEXT ? RecordSyntax.utf8(text, field) : RecordSyntax.base64(text, field);
    }

    private static List<RecordHeader> headers(JsonParser parser, long firstLine) throws IOException {
        if (parser.currentToken() == JsonToken.VALUE_NULL) {
            return new ArrayList<>();
        }
        expect(parser, parser.currentToken(), JsonToken.START_ARRAY, "headers", firstLine);
        List<RecordHeader> headers = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            expect(parser, parser.currentToken(), JsonToken.START_OBJECT, "a header", firstLine);
            headers.add(header(parser, firstLine));
            checkHeaderCount(headers.size());
        }
        return headers;
    }

    private static void checkHeaderCount(int count) {
        if (count > MAX_HEADERS) {
            throw new RequestRejectedException(
                    ProblemCode.BODY_TOO_LARGE,
                    "The request body contains more than " + MAX_HEADERS + " headers. Split it into several requests.");
        }
    }

    private static RecordHeader header(JsonParser parser, long firstLine) throws IOException {
        String key = null;
        ByteBuffer value = null;
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String field = parser.currentName();
            JsonToken token = parser.nextToken();
            switch (field) {
                case "key" -> {
                    expect(parser, token, JsonToken.VALUE_STRING, "a header key", firstLine);
                    key = RecordSyntax.wellFormed(parser.getText(), "header key");
                }
                case "value" -> {
                    if (token != JsonToken.VALUE_NULL) {
                        expect(parser, token, JsonToken.VALUE_STRING, "a base64-encoded header value", firstLine);
                        value = headerValue(parser.getText());
                    }
                }
                default -> throw unknown(parser, "a header", "key, value");
            }
        }
        if (key == null) {
            throw new RequestRejectedException(ProblemCode.BAD_RECORD, "A header has no key.");
        }
        return new RecordHeader(key, value);
    }

    /** Requires the padding, because clients often send text by mistake, and many words are base64 without it. */
    private static ByteBuffer headerValue(String text) {
        return RecordSyntax.decodeBase64(text)
                .filter(bytes -> text.length() % 4 == 0)
                .orElseThrow(() -> RecordSyntax.notBase64(text, "header value"));
    }
}
