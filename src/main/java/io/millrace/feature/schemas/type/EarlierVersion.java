package io.millrace.feature.schemas.type;

/** An existing version of a subject. */
public record EarlierVersion(int version, ParsedSchema schema) {}
