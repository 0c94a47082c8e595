package io.millrace.filter.cel;

import dev.cel.common.values.CelByteString;
import dev.cel.common.values.NullValue;
import dev.cel.runtime.CelVariableResolver;
import io.millrace.filter.CandidateRecord;
import io.millrace.filter.PayloadFormat;
import io.millrace.filter.Payloads;
import io.millrace.log.record.RecordHeader;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The variables that an expression sees for a record, computed lazily. Confined to the evaluation of that record. */
final class RecordVariables implements CelVariableResolver {
    private final CandidateRecord record;
    private final Map<String, Object> computed = new HashMap<>(4);

    RecordVariables(CandidateRecord record) {
        this.record = record;
    }

    /** Returns the combined size of the key and the value. */
    int sizeBytes() {
        return length(record.key()) + length(record.value());
    }

    private static int length(@Nullable ByteBuffer payload) {
        return payload == null ? 0 : payload.remaining();
    }

    @Override
    public Optional<Object> find(String name) {
        Object known = computed.get(name);
        if (known == null) {
            known = compute(name);
            if (known != null) {
                computed.put(name, known);
            }
        }
        return Optional.ofNullable(known);
    }

    /** Returns a variable if it has already been computed. */
    Optional<Object> computed(String name) {
        return Optional.ofNullable(computed.get(name));
    }

    private @Nullable Object compute(String name) {
        return switch (name) {
            case "key" -> value(record.key());
            case "value" -> value(record.value());
            case "key_text" -> text(record.key());
            case "value_text" -> text(record.value());
            case "headers" -> headers();
            case "partition" -> (long) record.partition();
            case "offset" -> record.offset();
            case "timestamp" -> Instant.ofEpochMilli(record.timestampMs());
            case "size" -> (long) sizeBytes();
            default -> null;
        };
    }

    private Map<String, Object> headers() {
        Map<String, Object> headers = new HashMap<>();
        for (RecordHeader header : record.headers()) {
            ByteBuffer value = header.value();
            headers.put(header.key(), value == null ? NullValue.NULL_VALUE : text(value));
        }
        return headers;
    }

    private static String text(@Nullable ByteBuffer payload) {
        return Payloads.text(payload, PayloadFormat.of(payload), Integer.MAX_VALUE);
    }

    /**
     * Converts a payload by its format: JSON to maps and lists, text to a string, integers to numbers, and anything
     * else to bytes.
     */
    private static Object value(@Nullable ByteBuffer payload) {
        if (payload == null) {
            return NullValue.NULL_VALUE;
        }
        return switch (PayloadFormat.of(payload)) {
            case NULL -> NullValue.NULL_VALUE;
            case JSON, TEXT -> JsonValues.read(payload).orElseGet(() -> text(payload));
            case INT32 -> (long) payload.getInt(payload.position());
            case INT64 -> payload.getLong(payload.position());
            case BINARY -> CelByteString.of(Payloads.bytes(payload));
        };
    }
}
