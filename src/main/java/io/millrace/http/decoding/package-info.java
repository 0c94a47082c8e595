/**
 * Converts record keys and values between JSON and their schema-encoded bytes, for all HTTP code that returns or
 * accepts records. May use common, filter, http, http.records, record, schema, schema.format and service.schema.
 */
@NullMarked
package io.millrace.http.decoding;

import org.jspecify.annotations.NullMarked;
