package io.millrace.feature.schemas.avro;

import io.millrace.feature.schemas.type.JsonTrees;
import io.millrace.feature.schemas.type.ParsedSchema;
import io.millrace.feature.schemas.type.ReferenceLookup;
import io.millrace.feature.schemas.type.ReferencedSchemas;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import io.millrace.feature.schemas.type.SchemaReference;
import io.millrace.feature.schemas.type.SchemaText;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;

/** Parses Avro schemas. Stateless. */
public final class AvroParser {
    private static final Pattern UNKNOWN = Pattern.compile("(?:unresolved\\.name\":\"|Undefined schema: )([\\w.$]+)");

    private AvroParser() {}

    /**
     * Parses a schema.
     *
     * @param strict whether to validate names and defaults. Schemas that are already registered may predate that
     *     validation
     */
    public static ParsedSchema parse(SchemaText text, ReferenceLookup lookup, boolean strict)
            throws SchemaMismatchException {
        List<String> referenced = ReferencedSchemas.of(text, lookup).values().stream()
                .map(SchemaText::text)
                .toList();
        return parse(text.text(), text.references(), referenced, strict);
    }

    static AvroSchema parse(String text, List<SchemaReference> references, List<String> referenced, boolean strict)
            throws SchemaMismatchException {
        Schema.Parser parser = new Schema.Parser(strict ? NameValidator.STRICT_VALIDATOR : NameValidator.NO_VALIDATION);
        parser.setValidateDefaults(strict);
        List<Schema> known = new ArrayList<>();
        for (String each : referenced) {
            known.add(parse(parser, each));
        }
        return new AvroSchema(parse(parser, text), known, references, referenced);
    }

    /** Rewrites Avro's error for an undefined name, which prints the placeholder record that Avro substitutes. */
    private static String errorMessage(String message) {
        Matcher unknown = UNKNOWN.matcher(message);
        return unknown.find()
                ? unknown.group(1)
                        + " is not defined in the schema or its references. Register its schema first and add it as a"
                        + " reference"
                : message;
    }

    private static Schema parse(Schema.Parser parser, String text) throws SchemaMismatchException {
        String json = JsonTrees.parseSchema(text).toString();
        try {
            return parser.parse(json);
        } catch (RuntimeException refused) { // Avro throws many exception types for invalid input.
            throw new SchemaMismatchException(errorMessage(String.valueOf(refused.getMessage())));
        }
    }
}
