package io.millrace.schema;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.millrace.common.text.JsonWords;

/** JSON that people and clients hand in, as trees: numbers keep all their digits, depth is bounded. Stateless. */
public final class JsonTrees {
    private static final JsonMapper MAPPER = JsonMapper.builder(new com.fasterxml.jackson.core.JsonFactoryBuilder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(JsonText.MAX_DEPTH)
                            .build())
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .build())
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .disable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .build();

    /**
     * Files of schemas begin with a licence in some projects, and some have a field twice, of which the last one counts everywhere. What
     * other registries have taken must be readable here.
     */
    private static final JsonMapper FOR_SCHEMAS = MAPPER.rebuild()
            .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
            .disable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private static final char BYTE_ORDER_MARK = '\uFEFF';

    private JsonTrees() {}

    /** The one value that a text consists of; what is wrong with it says line and column. */
    public static JsonNode parse(String text) throws MisfitException {
        return parse(text, MAPPER);
    }

    /** The same for the text of a schema, which may have comments as Java has them. */
    public static JsonNode parseSchema(String text) throws MisfitException {
        return parse(text, FOR_SCHEMAS);
    }

    private static JsonNode parse(String text, JsonMapper mapper) throws MisfitException {
        String json = !text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK ? text.substring(1) : text;
        try {
            JsonNode tree = mapper.readTree(json);
            if (tree.isMissingNode()) {
                throw new MisfitException("expected JSON, but the input is empty");
            }
            return tree;
        } catch (JsonProcessingException invalid) {
            String where = invalid.getLocation() == null
                    ? ""
                    : "line " + invalid.getLocation().getLineNr() + ", column "
                            + invalid.getLocation().getColumnNr() + ": ";
            throw new MisfitException("invalid JSON, " + where + JsonWords.plain(invalid.getOriginalMessage()));
        }
    }

    /** What a person would call this value: text, a number, an object and so on. */
    public static String kind(JsonNode value) {
        return switch (value.getNodeType()) {
            case STRING -> "the string \"" + shortened(value.textValue()) + "\"";
            case NUMBER -> "the number " + shortened(value.toString());
            case BOOLEAN -> value.toString();
            case NULL, MISSING -> "null";
            case ARRAY -> "an array";
            default -> "an object";
        };
    }

    private static String shortened(String text) {
        return text.length() <= 40 ? text : text.substring(0, 40) + "…";
    }
}
