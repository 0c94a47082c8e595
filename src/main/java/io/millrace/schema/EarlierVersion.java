package io.millrace.schema;

/** An existing version of a subject. */
public record EarlierVersion(int version, ParsedSchema schema) {}
