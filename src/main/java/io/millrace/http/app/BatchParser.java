package io.millrace.http.app;

import static io.millrace.http.records.RecordSyntax.end;
import static io.millrace.http.records.RecordSyntax.expect;
import static io.millrace.http.records.RecordSyntax.malformed;
import static io.millrace.http.records.RecordSyntax.number;
import static io.millrace.http.records.RecordSyntax.unknown;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.google.common.base.Utf8;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.decoding.PayloadRole;
import io.millrace.http.records.IncomingRecord;
import io.millrace.http.records.RecordSyntax;
import io.millrace.log.record.RecordHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Parses a {@link ProduceShapes.NewRecords}, or one record for {@code millrace produce}. Keys and values remain slices of
 * the input where possible. Confined to one input.
 */
public final class BatchParser {
    /** These limits keep the parsed form of a body from taking many times its size. */
    static final int MAX_RECORDS = 10_000;

    private static final int MAX_HEADERS = 100_000;
    private static final int MAX_REPEATED_NAME_CHARS = 1 << 20;

    private static final List<String> FIELDS =
            List.of("key", "value", "headers", "partition", "timestamp", "key_base64", "value_base64");
    private static final int VALUE_FIELDS = 1 << FIELDS.indexOf("value") | 1 << FIELDS.indexOf("value_base64");

    private final byte[] body;
    private final JsonParser parser;
    private final Set<PayloadRole> encoded;
    private int headerCount;
    private int repeatedNameChars;

    /** Whether the input may be an {@link AppRecord}, with the topic and offset that it was read from. */
    private boolean allowsOrigin;

    private boolean hasOrigin;
    private long firstLine = 1;

    private BatchParser(byte[] body, JsonParser parser, Set<PayloadRole> encoded) {
        this.body = body;
        this.parser = parser;
        this.encoded = encoded;
    }

    /** With {@code encode}, keys and values are returned as JSON, for serialization with a schema. */
    static List<IncomingRecord> parse(byte[] body, boolean encode) {
        try (JsonParser parser = open(body)) {
            return new BatchParser(body, parser, encode ? EnumSet.allOf(PayloadRole.class) : Set.of()).records();
        } catch (IOException invalid) {
            throw malformed(invalid, 1);
        }
    }

    /**
     * Parses a line that is one record, as clients send it or as readers get it.
     *
     * @param encoded the parts that are returned as JSON, for serialization with a schema
     */
    public static RecordLine parseLine(byte[] line, long lineNumber, Set<PayloadRole> encoded) {
        require(Utf8.isWellFormed(line), "The record is not valid UTF-8.");
        try (JsonParser parser = RecordSyntax.parser(line, 0, line.length)) {
            BatchParser fields = new BatchParser(line, parser, encoded);
            fields.allowsOrigin = true;
            fields.firstLine = lineNumber;
            parser.nextToken();
            IncomingRecord record = fields.record();
            end(parser, lineNumber);
            return new RecordLine(record, fields.hasOrigin);
        } catch (IOException invalid) {
            throw malformed(invalid, lineNumber);
        }
    }

    /** Returns a parser at the first token. The parser alone would accept some sequences that are not UTF-8. */
    static JsonParser open(byte[] body) throws IOException {
        if (!Utf8.isWellFormed(body)) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_JSON,
                    "The request body is not valid UTF-8. Specify its charset in the Content-Type header.");
        }
        JsonParser parser = RecordSyntax.parser(body, 0, body.length);
        if (parser.nextToken() == null) {
            throw new RequestRejectedException(ProblemCode.BAD_JSON, "The request body is empty, but must be JSON.");
        }
        return parser;
    }

    private List<IncomingRecord> records() throws IOException {
        expect(parser, parser.currentToken(), JsonToken.START_OBJECT, "the request body, {\"records\": [...]},", 1);
        List<IncomingRecord> records = new ArrayList<>();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            if (!parser.currentName().equals("records")) {
                throw unknown(parser, "the request body", "records");
            }
            require(records.isEmpty(), "The field 'records' is specified more than once.");
            expect(parser, parser.nextToken(), JsonToken.START_ARRAY, "records", 1);
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                requireAtMost(records.size() + 1, MAX_RECORDS, "records");
                try {
                    records.add(record());
                } catch (RequestRejectedException rejected) {
                    throw RecordSyntax.inRecord(records.size(), rejected.problem());
                }
            }
        }
        end(parser, 1);
        require(!records.isEmpty(), "The request body contains no records.");
        return records;
    }

    private IncomingRecord record() throws IOException {
        expect(parser, parser.currentToken(), JsonToken.START_OBJECT, "a record", firstLine);
        ByteBuffer key = null;
        ByteBuffer value = null;
        List<RecordHeader> headers = List.of();
        Optional<Integer> partition = Optional.empty();
        long timestampMs = IncomingRecord.NOW;
        int seen = 0;
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String field = parser.currentName();
            if (allowsOrigin && (field.equals("topic") || field.equals("offset"))) {
                hasOrigin = true;
                parser.nextToken();
                parser.skipChildren();
                continue;
            }
            seen = withField(seen, field);
            if (parser.nextToken() == JsonToken.VALUE_NULL) {
                continue;
            }
            switch (field) {
                case "key", "key_base64" -> {
                    require(key == null, "Specify either 'key' or 'key_base64'.");
                    key = payload(field);
                }
                case "value", "value_base64" -> {
                    require(value == null, "Specify either 'value' or 'value_base64'.");
                    value = payload(field);
                }
                case "headers" -> headers = headers();
                case "partition" -> partition = Optional.of((int) number(parser, field, Integer.MAX_VALUE));
                default -> timestampMs = number(parser, field, Long.MAX_VALUE);
            }
        }
        require((seen & VALUE_FIELDS) != 0, "The record has no 'value'. For a tombstone, set it to null.");
        return new IncomingRecord(partition, timestampMs, key, value, headers);
    }

    /** Adds a field to a bit set of {@link #FIELDS}. */
    private int withField(int seen, String field) throws IOException {
        int index = FIELDS.indexOf(field);
        if (index < 0) {
            throw unknown(parser, "a record", String.join(", ", FIELDS));
        }
        if ((seen & (1 << index)) != 0) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_RECORD, "The field '" + field + "' is specified more than once.");
        }
        return seen | (1 << index);
    }

    private ByteBuffer payload(String field) throws IOException {
        JsonToken token = parser.currentToken();
        boolean encode = encoded.contains(field.startsWith("key") ? PayloadRole.KEY : PayloadRole.VALUE);
        if (field.endsWith("_base64")) {
            require(!encode, "To be encoded with a schema, keys and values must be JSON, not base64.");
            return base64(field);
        }
        if (token == JsonToken.VALUE_STRING && !encode) {
            return text(field);
        }
        require(
                encode || field.equals("value") || token == JsonToken.VALUE_NUMBER_INT,
                "The key must be a string or an integer, because its exact text determines the partition.");
        return RecordSyntax.slice(parser, body, 0);
    }

    /** A string without escapes is not copied. The parser validates it when it moves to the next token. */
    private ByteBuffer text(String field) throws IOException {
        int start = (int) parser.currentTokenLocation().getByteOffset() + 1;
        for (int at = start; at < body.length && body[at] != '\\'; at++) {
            if (body[at] == '"') {
                return ByteBuffer.wrap(body, start, at - start).slice();
            }
        }
        return RecordSyntax.utf8(parser.getText(), field);
    }

    private ByteBuffer base64(String field) throws IOException {
        expect(parser, parser.currentToken(), JsonToken.VALUE_STRING, field, firstLine);
        return RecordSyntax.base64(parser.getText(), field);
    }

    private List<RecordHeader> headers() throws IOException {
        expect(
                parser,
                parser.currentToken(),
                JsonToken.START_OBJECT,
                "headers, such as {\"region\": \"eu\"},",
                firstLine);
        List<RecordHeader> headers = new ArrayList<>();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = RecordSyntax.wellFormed(parser.currentName(), "header name");
            if (parser.nextToken() != JsonToken.START_ARRAY) {
                headers.add(header(name));
                continue;
            }
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                repeatedNameChars += name.length();
                requireAtMost(
                        repeatedNameChars, MAX_REPEATED_NAME_CHARS, "characters in the names of repeated headers");
                headers.add(header(name));
            }
        }
        return headers;
    }

    private RecordHeader header(String name) throws IOException {
        requireAtMost(++headerCount, MAX_HEADERS, "headers");
        JsonToken token = parser.currentToken();
        if (token == JsonToken.VALUE_NULL) {
            return new RecordHeader(name, null);
        }
        if (token.isScalarValue()) {
            return new RecordHeader(
                    name, token == JsonToken.VALUE_STRING ? text("header value") : RecordSyntax.slice(parser, body, 0));
        }
        if (token == JsonToken.START_OBJECT && "base64".equals(parser.nextFieldName())) {
            parser.nextToken();
            ByteBuffer value = base64("header value");
            if (parser.nextToken() == JsonToken.END_OBJECT) {
                return new RecordHeader(name, value);
            }
        }
        throw new RequestRejectedException(
                ProblemCode.BAD_RECORD, "The header '" + name + "' must be text, null or {\"base64\": \"...\"}.");
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new RequestRejectedException(ProblemCode.BAD_RECORD, message);
        }
    }

    private static void requireAtMost(int count, int limit, String what) {
        if (count > limit) {
            throw new RequestRejectedException(
                    ProblemCode.BODY_TOO_LARGE,
                    "The batch has more than " + limit + " " + what + ". Split it into several requests.");
        }
    }
}
