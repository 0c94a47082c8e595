/**
 * The entry point to all schema formats. It selects the parser for a schema and converts failures to error results. A
 * format's classes are loaded with its first schema. Pure. May use common, feature.schemas.avro, feature.schemas.json,
 * feature.schemas.protobuf and feature.schemas.type.
 */
@NullMarked
package io.millrace.feature.schemas.format;

import org.jspecify.annotations.NullMarked;
