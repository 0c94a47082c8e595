package io.millrace.schema.format;

import io.millrace.common.Outcome;
import io.millrace.common.Quoted;
import io.millrace.common.Refusal.Reason;
import io.millrace.schema.FramedPayload;
import io.millrace.schema.MisfitException;
import io.millrace.schema.ParsedSchema;
import io.millrace.schema.ReferenceLookup;
import io.millrace.schema.SchemaText;
import io.millrace.schema.avro.AvroParser;
import io.millrace.schema.json.JsonSchemaParser;
import io.millrace.schema.protobuf.ProtobufParser;
import io.millrace.schema.protobuf.RawFields;
import java.util.Optional;

/** Understands the text of schemas, whatever they are written in. Stateless. */
public final class SchemaFormats {
    /** Characters of one schema. */
    public static final int MAX_CHARS = 1 << 20;

    private SchemaFormats() {}

    /**
     * A schema that somebody wants to register or to compare; everything about it must be right. A refusal says what is wrong with it
     * and where. The first schema of a kind loads its classes, which takes some tenths of a second.
     */
    public static Outcome<ParsedSchema> parse(SchemaText text, ReferenceLookup lookup) {
        return parse(text, lookup, true);
    }

    /** A schema that a registry has: it may be older than some rules, and is taken as it is wherever it can be read. */
    public static Outcome<ParsedSchema> parseRegistered(SchemaText text, ReferenceLookup lookup) {
        return parse(text, lookup, false);
    }

    /** What can be said of a key or a value whose schema is nowhere to be found: Protobuf shows its fields by their numbers. */
    public static Optional<String> withoutSchema(FramedPayload payload) {
        return RawFields.json(payload);
    }

    private static Outcome<ParsedSchema> parse(SchemaText sent, ReferenceLookup lookup, boolean strict) {
        SchemaText text = withoutMark(sent);
        if (text.text().length() > MAX_CHARS) {
            return refused(text, "it has " + text.text().length() + " characters, and the maximum is " + MAX_CHARS);
        }
        try {
            return Outcome.done(
                    switch (text.type()) {
                        case AVRO -> AvroParser.parse(text, lookup, strict);
                        case PROTOBUF -> ProtobufParser.parse(text, lookup, strict);
                        case JSON -> JsonSchemaParser.parse(text, lookup, strict);
                    });
        } catch (MisfitException misfit) {
            return refused(text, misfit.getMessage());
        } catch (StackOverflowError tooDeep) { // Types that lead to types need no deep text.
            return refused(text, "its type references are nested too deeply");
        }
    }

    /** Editors put a byte-order mark in front of texts, which is no part of them. */
    private static SchemaText withoutMark(SchemaText sent) {
        return sent.text().startsWith("\uFEFF")
                ? new SchemaText(sent.type(), sent.text().substring(1), sent.references())
                : sent;
    }

    private static Outcome<ParsedSchema> refused(SchemaText text, String why) {
        return Outcome.refused(Reason.INVALID_REQUEST, "Invalid " + text.type() + " schema: " + Quoted.ended(why));
    }
}
