package io.millrace.feature.schemas.type;

import java.util.Comparator;

/**
 * A reference to another schema. Immutable.
 *
 * @param name the name that the referencing schema uses: a full name in Avro, an import path in Protobuf, a {@code
 *     $ref} URI in JSON Schema
 * @param subject the subject of the referenced schema
 * @param version its version within that subject
 */
public record SchemaReference(String name, String subject, int version) {
    /** Selects the latest version, in a reference that a client sends. */
    public static final int LATEST = -1;

    /** The order of references in normalized schemas. */
    public static final Comparator<SchemaReference> ORDER =
            Comparator.comparing(SchemaReference::subject).thenComparingInt(SchemaReference::version);
}
