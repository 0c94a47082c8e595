package io.millrace.feature.schemas.avro;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.common.text.JsonNotation;
import io.millrace.feature.schemas.type.FramedPayload;
import io.millrace.feature.schemas.type.JsonForm;
import io.millrace.feature.schemas.type.JsonText;
import io.millrace.feature.schemas.type.JsonTrees;
import io.millrace.feature.schemas.type.ParsedSchema;
import io.millrace.feature.schemas.type.RowFormat;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import io.millrace.feature.schemas.type.SchemaReference;
import io.millrace.feature.schemas.type.SchemaType;
import io.millrace.filter.DeclaredType;
import io.millrace.filter.JsonTokens;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.avro.Schema;

/** A parsed Avro schema. */
final class AvroSchema implements ParsedSchema {
    private final Schema schema;
    private final List<SchemaReference> references;
    private final List<String> referenced;
    private final String canonical;
    private final AvroRows rowFormat;

    /**
     * @param known the parsed schemas that this one references
     * @param referenced the texts of those schemas
     */
    AvroSchema(Schema schema, List<Schema> known, List<SchemaReference> references, List<String> referenced) {
        this.schema = schema;
        this.references = references;
        this.referenced = referenced;
        this.canonical = text(schema, known);
        this.rowFormat = new AvroRows(schema);
    }

    /** Returns Avro's rendering of the schema, without the definitions of referenced schemas. */
    @SuppressWarnings("deprecation") // No other API omits referenced definitions.
    private static String text(Schema schema, List<Schema> referenced) {
        return schema.toString(referenced, false);
    }

    @Override
    public SchemaType type() {
        return SchemaType.AVRO;
    }

    @Override
    public String canonical() {
        return canonical;
    }

    @Override
    public ParsedSchema normalized() {
        List<SchemaReference> ordered =
                references.stream().distinct().sorted(SchemaReference.ORDER).toList();
        try {
            String text = NormalForm.of(JsonTrees.parse(canonical)).toString();
            return AvroParser.parse(text, ordered, referenced, false);
        } catch (SchemaMismatchException impossible) {
            throw new IllegalStateException("The canonical form of the schema is invalid: " + canonical, impossible);
        }
    }

    @Override
    public List<SchemaReference> references() {
        return references;
    }

    @Override
    public Optional<String> name() {
        return schema.getType() == Schema.Type.RECORD ? Optional.of(schema.getFullName()) : Optional.empty();
    }

    @Override
    public String formatted(String format) {
        return format.equals("resolved") ? schema.toString() : canonical;
    }

    @Override
    public List<String> incompatibilitiesWith(ParsedSchema writer) {
        return AvroCompatibility.problems(schema, ((AvroSchema) writer).schema);
    }

    @Override
    public Outcome<String> decode(FramedPayload payload, JsonForm form) {
        try {
            JsonText text = new JsonText();
            write(payload, text.generator(), form);
            return Outcome.done(text.complete());
        } catch (SchemaMismatchException | IOException unreadable) {
            return Outcome.refused(
                    Reason.INVALID_RECORD,
                    "The data cannot be decoded with " + describe() + ": "
                            + EmbeddedMessage.asSentence(unreadable.getMessage()));
        }
    }

    @Override
    public Optional<JsonTokens> decodeTokens(FramedPayload payload, JsonForm form, int maxBytes) {
        try {
            JsonTokens tokens = new JsonTokens(maxBytes);
            write(payload, tokens, form);
            return Optional.of(tokens);
        } catch (SchemaMismatchException | IOException leftToDecode) {
            return Optional.empty();
        }
    }

    private void write(FramedPayload payload, JsonGenerator json, JsonForm form)
            throws SchemaMismatchException, IOException {
        AvroInput input = new AvroInput(payload.payload());
        new AvroJsonWriter(input, json, form).write(schema);
        if (input.remaining() > 0) {
            throw new SchemaMismatchException(input.remaining() + " trailing bytes after the value");
        }
    }

    @Override
    public Outcome<byte[]> encode(String json, JsonNotation notation) {
        try {
            JsonNode value = JsonTrees.parse(json);
            return Outcome.done(new AvroJsonReader(notation).read(schema, value));
        } catch (SchemaMismatchException misfit) {
            return Outcome.refused(
                    Reason.INVALID_RECORD,
                    "The value does not match " + describe() + ": " + EmbeddedMessage.asSentence(misfit.getMessage()));
        }
    }

    @Override
    public RowFormat rowFormat(FramedPayload payload) {
        return rowFormat;
    }

    @Override
    public List<DeclaredType> rootTypes() {
        return AvroRecordType.in(schema);
    }

    private String describe() {
        return "the Avro schema " + schema.getFullName();
    }

    @Override
    public String example() {
        return new AvroExample().of(schema).toString();
    }
}
