/**
 * Protobuf support. Parses {@code .proto} text into descriptors, which Google's library links and uses to read records.
 * Loaded with the first Protobuf schema. May use schema and common.
 */
@NullMarked
package io.millrace.schema.protobuf;

import org.jspecify.annotations.NullMarked;
