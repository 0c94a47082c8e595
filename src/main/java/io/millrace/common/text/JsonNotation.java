package io.millrace.common.text;

/**
 * What the sender of a JSON value has declared about it. Plain JSON and Avro's JSON encoding disagree about a few
 * values: {@code "19.9"} is a decimal's digits in one, and its four bytes in the other.
 */
public enum JsonNotation {
    /** JSON as people write it. A string never holds the bytes of a logical type. */
    PLAIN,
    /** The output of an Avro JSON encoder. */
    AVRO,
    /**
     * The REST Proxy's content type, which stands for Avro's encoding but often carries plain JSON. Avro's meaning wins,
     * except that a decimal whose bytes look like a written amount is rejected.
     */
    UNDECLARED
}
