/**
 * Converts record keys and values between JSON and their schema-encoded bytes, for all HTTP code that returns or
 * accepts records. May use common, log.filter, http, http.records, log.record, feature.schemas.type, feature.schemas.format and feature.schemas.service.
 */
@NullMarked
package io.millrace.http.decoding;

import org.jspecify.annotations.NullMarked;
