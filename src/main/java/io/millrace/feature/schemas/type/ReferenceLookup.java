package io.millrace.feature.schemas.type;

import java.util.Optional;

/** Resolves schema references. It is called during parsing, so it must return immediately. */
@FunctionalInterface
public interface ReferenceLookup {
    /** A lookup that resolves no references. */
    ReferenceLookup NONE = reference -> Optional.empty();

    /** Returns the referenced schema with its own references, or empty if the subject and version do not exist. */
    Optional<SchemaText> find(SchemaReference reference);
}
