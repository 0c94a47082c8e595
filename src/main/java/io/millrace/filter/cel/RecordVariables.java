package io.millrace.filter.cel;

import dev.cel.common.values.CelByteString;
import dev.cel.common.values.NullValue;
import dev.cel.runtime.CelVariableResolver;
import io.millrace.filter.CandidateRecord;
import io.millrace.filter.FieldHistory;
import io.millrace.filter.JsonTokens;
import io.millrace.filter.PayloadFormat;
import io.millrace.filter.Payloads;
import io.millrace.filter.RecordFilter.Input;
import io.millrace.log.record.RecordHeader;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The variables that an expression sees for a record, computed lazily. Confined to the evaluation of that record. */
final class RecordVariables implements CelVariableResolver {
    private static final Pattern NUMBER_OR_BOOLEAN = Pattern.compile("(?i:true|false)|-?\\d[\\d.eE+-]{0,30}");

    private final CandidateRecord record;
    private final FieldSelection selection;
    private final Set<Input> inputs;
    private final JsonValues json;
    private final TraversalBudget budget = new TraversalBudget();

    /** Most expressions read only this variable, so the map of the others is created on demand. */
    private @Nullable Object value;

    private @Nullable Map<String, Object> others;
    private JsonTokens.@Nullable Value valueTokens;

    RecordVariables(CandidateRecord record, UsedFields fields, FieldSelection selection) {
        this.selection = selection;
        this.json = new JsonValues(fields.names(), budget);
        this.inputs = fields.inputs();
        this.record = record;
    }

    /**
     * Takes the value as tokens if the record has them and at most this size. The expression must not observe the value's text or
     * the size.
     */
    boolean tryTokens(int maxBytes) {
        valueTokens = inputs.contains(Input.VALUE)
                ? record.valueTokens(maxBytes - keyBytes()).orElse(null)
                : null;
        return valueTokens != null;
    }

    boolean hasExceededBudget() {
        return budget.isExceeded();
    }

    /** Returns the combined size of the key and the value. One that the expression does not read is neither decoded nor counted. */
    int sizeBytes() {
        return keyBytes() + (inputs.contains(Input.VALUE) ? length(record.value()) : 0);
    }

    private int keyBytes() {
        return inputs.contains(Input.KEY) ? length(record.key()) : 0;
    }

    private static int length(@Nullable ByteBuffer payload) {
        return payload == null ? 0 : payload.remaining();
    }

    @Override
    public Optional<Object> find(String name) {
        Object known = known(name);
        if (known == null) {
            known = compute(name);
            if (name.equals("value")) {
                value = known;
            } else if (known != null) {
                others = others == null ? new HashMap<>() : others;
                others.put(name, known);
            }
        }
        return Optional.ofNullable(known);
    }

    /** Returns a variable if it has already been computed. */
    Optional<Object> computed(String name) {
        return Optional.ofNullable(known(name));
    }

    private @Nullable Object known(String name) {
        if (name.equals("value")) {
            return value;
        }
        return others == null ? null : others.get(name);
    }

    private @Nullable Object compute(String name) {
        return switch (name) {
            case "key" -> value(name, record.key(), record.keyHistory());
            case "value" ->
                valueTokens == null
                        ? value(name, record.value(), record.valueHistory())
                        : json.read(valueTokens.tokens()::parser, selected(name), valueTokens.history())
                                .orElseThrow();
            case UntypedOperands.READINGS + "key" -> readings(find("key").orElseThrow(), record.key());
            case UntypedOperands.READINGS + "value" -> readings(find("value").orElseThrow(), record.value());
            case UntypedOperands.READINGS + "headers" -> headerReadings();
            case "key_text" -> text(record.key());
            case "value_text" -> text(record.value());
            case "headers" -> budget.meter(headers());
            case "partition" -> (long) record.partition();
            case "offset" -> record.offset();
            case "timestamp" -> Instant.ofEpochMilli(record.timestampMs());
            case "size" -> (long) sizeBytes();
            default -> null;
        };
    }

    private Optional<Object> parse(String variable, ByteBuffer payload, FieldHistory history) {
        return json.read(() -> Payloads.jsonParser(payload), selected(variable), history);
    }

    private FieldSelection selected(String variable) {
        return Objects.requireNonNull(selection.inside(variable));
    }

    /** Returns a payload as parsed and as text; see {@link UntypedOperands}. */
    private List<Object> readings(Object value, @Nullable ByteBuffer payload) {
        boolean isScalar = value instanceof Number || value instanceof Boolean || value instanceof NullValue;
        return isScalar && payload != null ? List.of(value, text(payload)) : readings(value);
    }

    private List<Object> readings(Object value) {
        return value instanceof String text && NUMBER_OR_BOOLEAN.matcher(text).matches()
                ? List.of(json.read(text.toLowerCase(Locale.ROOT)).orElse(text), text)
                : List.of(value, value);
    }

    private Map<Object, Object> headerReadings() {
        Map<Object, Object> readings = new HashMap<>();
        ((Map<?, ?>) find("headers").orElseThrow()).forEach((name, value) -> readings.put(name, readings(value)));
        return readings;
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
        return Payloads.text(payload, PayloadFormat.presumed(payload), Integer.MAX_VALUE);
    }

    /**
     * Converts a payload by its format: JSON to maps and lists, text to a string, integers to numbers, and anything
     * else to bytes.
     */
    private Object value(String variable, @Nullable ByteBuffer payload, FieldHistory history) {
        if (payload == null) {
            return NullValue.NULL_VALUE;
        }
        // The parser rejects what is not text, so an object needs no pass that checks its characters.
        boolean isObject = Payloads.beginsLikeUtf8Object(payload);
        Optional<Object> object = isObject ? parse(variable, payload, history) : Optional.empty();
        if (object.isPresent()) {
            return object.get();
        }
        return switch (PayloadFormat.presumed(payload)) {
            case NULL -> NullValue.NULL_VALUE;
            case JSON, TEXT -> (isObject ? object : parse(variable, payload, history)).orElseGet(() -> text(payload));
            case INT32 -> (long) payload.getInt(payload.position());
            case INT64 -> payload.getLong(payload.position());
            case BINARY -> CelByteString.of(Payloads.bytes(payload));
        };
    }
}
