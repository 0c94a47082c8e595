package io.millrace.http.app;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.decoding.DecodedPayload;
import io.millrace.http.decoding.PayloadCodec;
import io.millrace.http.decoding.PayloadDecoder;
import io.millrace.http.decoding.PayloadRole;
import io.millrace.http.json.ApiJson;
import io.millrace.http.records.OutgoingRecord;
import io.millrace.http.records.RecordBudget;
import io.millrace.http.spec.Param;
import io.millrace.log.record.RecordHeader;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Converts records to the JSON form of the application API. Every record has such a form, so none can block a reader.
 * Confined to its reader, like its decoder.
 */
public final class AppRecordWriter {
    /** The query parameter of every route that returns records. */
    public static final Param ENCODING = Param.oneOf(
            "encoding",
            "How keys and values are returned. `auto`, the default, decodes schemas and embeds JSON objects and arrays."
                    + " `text` returns the stored text as a string, and `base64` the stored bytes",
            "auto",
            "text",
            "base64");

    /** Leaves room for the response around a value within the nesting limits of common parsers. */
    private static final int MAX_DEPTH = 100;

    /** The field names in records are arbitrary, so they are not cached. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(MAX_DEPTH)
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    /** The values of {@link #ENCODING}. */
    public enum Encoding {
        AUTO,
        TEXT,
        BASE64;

        /** Parses the query parameter. */
        public static Encoding of(Optional<String> parameter) {
            String name = parameter.orElse("auto");
            if (!ENCODING.values().contains(name)) {
                throw new RequestRejectedException(
                        ProblemCode.BAD_PARAMETER,
                        "Unknown encoding '" + name + "'. Valid values: auto, text, base64.");
            }
            return valueOf(name.toUpperCase(Locale.ROOT));
        }
    }

    private final PayloadDecoder decoder;
    private final Encoding encoding;

    /** Creates a writer that decodes with the schemas of a codec, which must be restricted to the caller. */
    public AppRecordWriter(PayloadCodec codec, Encoding encoding) {
        this.decoder = (encoding == Encoding.AUTO ? codec : PayloadCodec.plain()).displayDecoder();
        this.encoding = encoding;
    }

    /** Fetches the schemas of these records. A payload whose schema has not been fetched is returned as base64. */
    public Future<Void> fetchSchemas(List<OutgoingRecord> records) {
        return decoder.fetchFor(records);
    }

    /** Returns the record's JSON form, which {@link ApiJson} writes on one line. */
    public AppRecord convert(OutgoingRecord record) {
        return withPayloads(
                record, json(record.key(), record, PayloadRole.KEY), json(record.value(), record, PayloadRole.VALUE));
    }

    /**
     * Returns a form from which {@link BatchParser} restores the same bytes. JSON with line breaks or surrounding
     * whitespace is therefore a string.
     *
     * @param decoded the parts of the record that are already the JSON form of a payload with a schema
     */
    public static AppRecord convertExactly(OutgoingRecord record, Set<PayloadRole> decoded) {
        return withPayloads(
                record,
                exactJson(record.key(), PayloadRole.KEY, decoded),
                exactJson(record.value(), PayloadRole.VALUE, decoded));
    }

    private static @Nullable String exactJson(
            @Nullable ByteBuffer payload, PayloadRole role, Set<PayloadRole> decoded) {
        if (payload == null) {
            return "null";
        }
        String text = text(payload);
        if (text == null) {
            return null;
        }
        return json(
                text,
                decoded.contains(role) || (role == PayloadRole.VALUE && startsStructure(text) && isOneLine(text)));
    }

    private static boolean isOneLine(String text) {
        return text.indexOf('\n') < 0 && text.indexOf('\r') < 0 && text.strip().length() == text.length();
    }

    /** @param key JSON text, or null for base64, like {@code value} */
    private static AppRecord withPayloads(OutgoingRecord record, @Nullable String key, @Nullable String value) {
        return new AppRecord(
                record.topic(),
                record.partition(),
                record.offset(),
                record.timestampMs(),
                key,
                key == null ? base64(Objects.requireNonNull(record.key())) : null,
                value,
                value == null ? base64(Objects.requireNonNull(record.value())) : null,
                headers(record.headers()));
    }

    /** Returns a payload as JSON text, or null if it must be sent as base64. */
    private @Nullable String json(@Nullable ByteBuffer payload, OutgoingRecord record, PayloadRole role) {
        if (payload == null) {
            return "null";
        }
        DecodedPayload decoded = decoder.decode(payload, record.headers(), role);
        String text = encoding == Encoding.BASE64 || decoded.isUndecodable()
                ? null
                : text(Objects.requireNonNullElse(decoded.shown(), payload));
        if (text == null) {
            return null;
        }
        boolean embedded = decoded.isDecoded()
                || (encoding == Encoding.AUTO && role == PayloadRole.VALUE && startsStructure(text));
        return json(text, embedded);
    }

    private static String json(String text, boolean embedded) {
        return embedded && isJson(text) ? onOneLine(text) : ApiJson.text(text);
    }

    /** Valid JSON has line breaks only between tokens. Searching for them is much faster than replacing none. */
    private static String onOneLine(String json) {
        return json.indexOf('\n') < 0 && json.indexOf('\r') < 0
                ? json
                : json.replace('\n', ' ').replace('\r', ' ');
    }

    private static boolean startsStructure(String text) {
        String start = text.stripLeading();
        return start.startsWith("{") || start.startsWith("[");
    }

    private static boolean isJson(String text) {
        try (JsonParser parser = JSON.createParser(text)) {
            do {
                if (parser.nextToken() == null) {
                    return false;
                }
                // Jackson reads a string faster than it skips one, if digits and letters alternate.
                parser.finishToken();
            } while (!parser.getParsingContext().inRoot());
            return parser.nextToken() == null;
        } catch (IOException notJson) {
            return false;
        }
    }

    private static Map<String, @Nullable Object> headers(List<RecordHeader> headers) {
        Map<String, List<@Nullable Object>> byName = new LinkedHashMap<>();
        for (RecordHeader header : headers) {
            ByteBuffer bytes = header.value();
            String text = bytes == null ? null : text(bytes);
            byName.computeIfAbsent(header.key(), name -> new ArrayList<@Nullable Object>())
                    .add(bytes != null && text == null ? Map.of("base64", base64(bytes)) : text);
        }
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        byName.forEach((name, values) -> json.put(name, values.size() == 1 ? values.get(0) : values));
        return json;
    }

    private static @Nullable String text(ByteBuffer bytes) {
        if (!RecordBudget.isText(bytes)) {
            return null;
        }
        return bytes.hasArray()
                ? new String(
                        bytes.array(),
                        bytes.arrayOffset() + bytes.position(),
                        bytes.remaining(),
                        StandardCharsets.UTF_8)
                : StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
    }

    private static String base64(ByteBuffer bytes) {
        ByteBuffer encoded = Base64.getEncoder().encode(bytes.duplicate());
        return new String(encoded.array(), encoded.arrayOffset(), encoded.limit(), StandardCharsets.ISO_8859_1);
    }
}
