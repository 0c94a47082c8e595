package io.millrace.http.masking;

import io.millrace.common.text.FieldNames;
import io.millrace.filter.FieldHistory;
import io.millrace.http.decoding.DecodedPayload;
import io.millrace.log.record.RecordHeader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The masked fields of a topic or view, and their removal from keys, values and headers. A payload without reliable field
 * names, such as plain text, is masked entirely. Immutable.
 */
public final class HiddenFields {
    /** The replacement for a masked value. */
    static final String MASK = "***";

    /** Masks everything. Used if the config cannot be parsed. */
    static final HiddenFields ALL = new HiddenFields(root -> List.of(MaskRule.EVERYTHING));

    private final List<MaskRule> key;
    private final List<MaskRule> value;
    private final List<MaskRule> headers;

    private HiddenFields(Function<String, List<MaskRule>> rulesByRoot) {
        this.key = rulesByRoot.apply("key");
        this.value = rulesByRoot.apply("value");
        this.headers = rulesByRoot.apply("headers");
    }

    /** Parses a config that lists fields. If it is malformed, everything is masked. */
    public static HiddenFields parse(String config) {
        return FieldNames.read(config).map(HiddenFields::of).orElse(ALL);
    }

    static HiddenFields of(FieldNames fields) {
        return new HiddenFields(root -> fields.masked().stream()
                .filter(field -> field.root().equals(root))
                .map(field -> MaskRule.of(field, fields.exceptions()))
                .toList());
    }

    /** Returns the fields that either instance masks. The exceptions of one do not apply to the other. */
    public HiddenFields plus(HiddenFields other) {
        return new HiddenFields(root ->
                Stream.concat(rules(root).stream(), other.rules(root).stream()).toList());
    }

    private List<MaskRule> rules(String root) {
        return switch (root) {
            case "key" -> key;
            case "value" -> value;
            default -> headers;
        };
    }

    public boolean isEmpty() {
        return key.isEmpty() && value.isEmpty() && headers.isEmpty();
    }

    public boolean masksKey() {
        return !key.isEmpty();
    }

    public boolean masksValue() {
        return !value.isEmpty();
    }

    /** Returns whether a field in a filter is masked or is nested in a masked field. */
    boolean isHidden(List<String> field) {
        List<MaskRule> rules = rules(field.get(0));
        for (String name : field.subList(1, field.size())) {
            rules = MaskRule.inside(rules, name, FieldHistory.NONE);
        }
        return rules.stream().anyMatch(MaskRule::hidesEverything);
    }

    public @Nullable ByteBuffer key(DecodedPayload payload) {
        return without(key, payload);
    }

    public @Nullable ByteBuffer value(DecodedPayload payload) {
        return without(value, payload);
    }

    public List<RecordHeader> headers(List<RecordHeader> all) {
        return headers.isEmpty()
                ? all
                : all.stream()
                        .map(header -> header.value() == null
                                        || MaskRule.inside(headers, header.key(), FieldHistory.NONE)
                                                .isEmpty()
                                ? header
                                : new RecordHeader(header.key(), mask()))
                        .toList();
    }

    private static ByteBuffer mask() {
        return ByteBuffer.wrap(MASK.getBytes(StandardCharsets.UTF_8));
    }

    private static @Nullable ByteBuffer without(List<MaskRule> rules, DecodedPayload payload) {
        ByteBuffer shown = payload.shown();
        if (shown == null || rules.isEmpty()) {
            return shown;
        }
        return payload.isUndecodable() || rules.contains(MaskRule.EVERYTHING)
                ? mask()
                : JsonMasker.mask(shown, rules, payload.history(), name -> {})
                        .map(JsonMasker.Result::json)
                        .orElseGet(HiddenFields::mask);
    }
}
