/**
 * The entry point to all schema formats. It selects the parser for a schema and converts failures to error results. A
 * format's classes are loaded with its first schema. May use schema, schema.avro, schema.json, schema.protobuf and
 * common.
 */
@NullMarked
package io.millrace.schema.format;

import org.jspecify.annotations.NullMarked;
