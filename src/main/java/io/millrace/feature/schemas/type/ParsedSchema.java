package io.millrace.feature.schemas.type;

import io.millrace.common.Outcome;
import io.millrace.common.text.JsonNotation;
import io.millrace.filter.DeclaredType;
import io.millrace.filter.JsonTokens;
import java.util.List;
import java.util.Optional;

/**
 * A parsed schema. Immutable and thread-safe.
 *
 * <ol>
 * <li>Invalid user input or record data never causes an unchecked exception. It is reported with a user-facing message.
 * <li>The time and memory of each call are bounded by the sizes of the schema and the input.
 * </ol>
 */
public interface ParsedSchema {
    SchemaType type();

    /**
     * Returns the canonical text, which defines schema identity and is what the registry stores and serves. Parsing it
     * yields this schema again.
     */
    String canonical();

    /** Returns the schema without insignificant differences such as property order, for {@code normalize=true}. */
    ParsedSchema normalized();

    /** Returns the references that it was parsed with, in their original order. */
    List<SchemaReference> references();

    /** Returns the fully qualified name of its record or message, if it has one. */
    Optional<String> name();

    /**
     * Returns the text in a format that clients can request: {@code resolved} inlines references (Avro), and {@code
     * serialized} is a Base64 FileDescriptorProto (Protobuf). Any other format returns {@link #canonical}.
     */
    String formatted(String format);

    /**
     * Returns the reasons why this schema cannot read data written with {@code writer}, each naming a path. The list is
     * bounded, and empty if the schemas are compatible.
     */
    List<String> incompatibilitiesWith(ParsedSchema writer);

    /** Returns the possible types of a payload that does not name its type; none if it is a scalar. */
    List<DeclaredType> rootTypes();

    /** Returns the type that a decoded object names in its {@code @type} property. */
    default Optional<DeclaredType> namedType(String fullName) {
        return Optional.empty();
    }

    /** Decodes a key or value that was written with this schema to JSON. */
    Outcome<String> decode(FramedPayload payload, JsonForm form);

    /** Like {@link #decode}, without making the text of at most {@code maxBytes}. Empty if the caller must decode the text instead. */
    default Optional<JsonTokens> decodeTokens(FramedPayload payload, JsonForm form, int maxBytes) {
        return Optional.empty();
    }

    /**
     * Returns the format that converts payloads like this one to table rows. Throws if the payload's type cannot be
     * determined.
     */
    RowFormat rowFormat(FramedPayload payload) throws SchemaMismatchException;

    /**
     * Encodes a JSON value to the bytes that follow the schema ID ({@link WireFormat#withId}). An error says what does
     * not match, and where.
     */
    Outcome<byte[]> encode(String json, JsonNotation notation);

    /** Returns a value in plain JSON for a user to edit. It is incomplete if the schema is very large. */
    String example();
}
