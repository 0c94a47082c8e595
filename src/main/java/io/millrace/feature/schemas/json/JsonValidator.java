package io.millrace.feature.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.Error;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaException;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.path.PathType;
import com.networknt.schema.regex.RegularExpression;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Validates documents against a schema. It never fetches anything: references resolve only to the supplied schemas and
 * the meta-schemas. Immutable and thread-safe.
 */
final class JsonValidator {
    private static final int MAX_PROBLEMS = 5;

    private static final SchemaRegistryConfig CONFIG = SchemaRegistryConfig.builder()
            .regularExpressionFactory(JsonValidator::expression)
            .pathType(PathType.JSON_POINTER)
            .locale(Locale.ROOT)
            .formatAssertionsEnabled(false)
            .build();

    private final JsonNode root;
    private final Schema schema;

    JsonValidator(JsonNode root, Resources resources) throws SchemaMismatchException {
        this.root = root;
        SchemaRegistry registry = SchemaRegistry.withDefaultDialect(
                Dialect.of(root).version(),
                builder -> builder.schemaRegistryConfig(CONFIG)
                        .schemas((String address) -> resources
                                .file(address)
                                .map(file -> withKnownDraft(file).toString())
                                .orElse(null)));
        try {
            this.schema = registry.getSchema(SchemaLocation.of(Resources.DEFAULT_BASE_URI), withKnownDraft(root));
        } catch (SchemaException invalid) {
            throw new SchemaMismatchException(String.valueOf(invalid.getMessage()));
        }
    }

    /**
     * Replaces {@code $schema} with the draft URI that the library recognizes, because users also declare custom ones.
     */
    private static JsonNode withKnownDraft(JsonNode root) {
        String draft = Dialect.of(root).version().getDialectId();
        return root.has("$schema") && !root.path("$schema").asText().equals(draft)
                ? ((ObjectNode) root.deepCopy()).put("$schema", draft)
                : root;
    }

    /** Uses RE2, so that no input is slow to match. Only the patterns that RE2 does not support backtrack. */
    private static RegularExpression expression(String expression) {
        return SafePattern.compile(PatternEscapes.translate(expression))
                .<RegularExpression>map(pattern -> text -> pattern.matcher(text).find())
                .orElseGet(() -> BacktrackingPattern.compile(expression));
    }

    /** Validates the schema itself against its meta-schema. */
    void checkSchema() throws SchemaMismatchException {
        SpecificationVersion version = Dialect.of(root).version();
        Schema draft = SchemaRegistry.withDefaultDialect(version, builder -> builder.schemaRegistryConfig(CONFIG))
                .getSchema(SchemaLocation.of(version.getDialectId()));
        List<Error> errors = draft.validate(root);
        if (!errors.isEmpty()) {
            throw new SchemaMismatchException(errorMessage(errors));
        }
    }

    void check(JsonNode document) throws SchemaMismatchException {
        try {
            List<Error> errors = schema.validate(new CountedNodes().copy(document));
            if (!errors.isEmpty()) {
                throw new SchemaMismatchException(errorMessage(errors));
            }
        } catch (CountedNodes.BudgetExceededException endless) {
            throw new SchemaMismatchException(
                    "validation would take too long because the schema evaluates each field too many times");
        } catch (BacktrackingPattern.UndecidedException undecided) {
            throw new SchemaMismatchException(String.valueOf(undecided.getMessage()));
        } catch (SchemaException invalid) {
            throw new SchemaMismatchException("the schema is invalid: " + invalid.getMessage());
        }
    }

    private static String errorMessage(List<Error> errors) {
        String first = errors.stream()
                .limit(MAX_PROBLEMS)
                .map(error -> {
                    String place = error.getInstanceLocation().toString();
                    return (place.isEmpty() ? "" : "at " + place + ": ") + error.getMessage();
                })
                .collect(Collectors.joining("; "));
        return errors.size() <= MAX_PROBLEMS ? first : first + "; and " + (errors.size() - MAX_PROBLEMS) + " more";
    }
}
