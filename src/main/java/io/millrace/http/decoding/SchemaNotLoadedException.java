package io.millrace.http.decoding;

import io.millrace.log.record.SchemaTag;

/** Signals that a record cannot be decoded until its schema is fetched. Caught by the code that fetches schemas. */
public final class SchemaNotLoadedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient SchemaTag tag;

    public SchemaNotLoadedException(SchemaTag tag) {
        super(tag.toString(), null, false, false);
        this.tag = tag;
    }

    public SchemaTag tag() {
        return tag;
    }
}
