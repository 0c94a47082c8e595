package io.millrace.feature.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.millrace.feature.schemas.type.JsonTrees;
import io.millrace.feature.schemas.type.ParsedSchema;
import io.millrace.feature.schemas.type.ReferenceLookup;
import io.millrace.feature.schemas.type.ReferencedSchemas;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import io.millrace.feature.schemas.type.SchemaText;
import java.util.LinkedHashMap;
import java.util.Map;

/** Parses JSON Schema documents. Stateless. */
public final class JsonSchemaParser {
    private JsonSchemaParser() {}

    /**
     * Parses a schema.
     *
     * @param strict whether to validate it against the meta-schema of its draft
     */
    public static ParsedSchema parse(SchemaText text, ReferenceLookup lookup, boolean strict)
            throws SchemaMismatchException {
        JsonNode root = root(text.text());
        Map<String, JsonNode> files = new LinkedHashMap<>();
        for (Map.Entry<String, SchemaText> reference :
                ReferencedSchemas.of(text, lookup).entrySet()) {
            files.put(reference.getKey(), root(reference.getValue().text()));
        }
        Resources resources = new Resources(root, files);
        SubschemaLimit.check(resources.main());
        JsonValidator validator = new JsonValidator(root, resources);
        if (strict) {
            validator.checkSchema();
        }
        return new JsonSchema(root.toString(), root, resources.main(), validator, text.references());
    }

    private static JsonNode root(String text) throws SchemaMismatchException {
        JsonNode root = JsonTrees.parseSchema(text);
        if (!root.isObject() && !root.isBoolean()) {
            throw new SchemaMismatchException(
                    "a schema must be an object or a boolean, but found " + JsonTrees.describe(root));
        }
        return root;
    }
}
