package io.millrace.feature.schemas.coordinator;

import java.util.UUID;

/** Identifies schema content within a context, where it has exactly one ID. Immutable. */
record ContentKey(String context, String type, UUID guid) {
    static ContentKey of(SubjectName subject, SchemaContent content) {
        return new ContentKey(subject.context(), content.type(), content.guid());
    }
}
