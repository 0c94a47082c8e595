package io.millrace.feature.schemas.type;

/** How values without a native JSON representation are rendered. JSON Schema has only one form. */
public enum JsonForm {
    /**
     * For display and filters: union values without their type name, decimals as numbers, and dates, times and UUIDs in
     * ISO format.
     */
    PLAIN,
    /**
     * The format's standard JSON encoding, as used by REST proxies. In Avro, union values are {@code {"type": value}}
     * and logical types appear as their underlying type.
     */
    TYPED
}
