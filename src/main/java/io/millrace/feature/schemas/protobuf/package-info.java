/**
 * Protobuf support. Parses {@code .proto} text into descriptors, which Google's library links and uses to read records.
 * Loaded with the first Protobuf schema. Pure. May use common, filter and feature.schemas.type.
 */
@NullMarked
package io.millrace.feature.schemas.protobuf;

import org.jspecify.annotations.NullMarked;
