package io.millrace.feature.schemas.type;

import java.util.List;

/** A schema as submitted, before parsing. Immutable. */
public record SchemaText(SchemaType type, String text, List<SchemaReference> references) {
    public SchemaText {
        references = List.copyOf(references);
    }

    /** Creates a schema without references. */
    public SchemaText(SchemaType type, String text) {
        this(type, text, List.of());
    }
}
