/** Encodes and decodes record keys and values for the HTTP API with the schemas in the registry. */
@NullMarked
package io.millrace.feature.schemas.payload;

import org.jspecify.annotations.NullMarked;
