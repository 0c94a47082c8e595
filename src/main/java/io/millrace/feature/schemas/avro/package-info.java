/**
 * Avro support. Apache Avro parses schemas and checks their compatibility. This package converts values to and from
 * JSON in bounded time and memory. Loaded with the first Avro schema. May use feature.schemas.type and common.
 */
@NullMarked
package io.millrace.feature.schemas.avro;

import org.jspecify.annotations.NullMarked;
