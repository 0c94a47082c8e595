/**
 * Avro support. Apache Avro parses schemas and checks their compatibility. This package converts values to and from
 * JSON in bounded time and memory. Loaded with the first Avro schema. Pure. May use common, filter and feature.schemas.type.
 */
@NullMarked
package io.millrace.feature.schemas.avro;

import org.jspecify.annotations.NullMarked;
