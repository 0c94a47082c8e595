/**
 * The entry point to all schema formats. It selects the parser for a schema and converts failures to error results. A
 * format's classes are loaded with its first schema. May use feature.schemas.type, feature.schemas.avro, feature.schemas.json, feature.schemas.protobuf and
 * common.
 */
@NullMarked
package io.millrace.feature.schemas.format;

import org.jspecify.annotations.NullMarked;
