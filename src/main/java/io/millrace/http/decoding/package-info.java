/**
 * Converts record keys and values between JSON and their schema-encoded bytes, for all HTTP code that returns or
 * accepts records. {@link io.millrace.http.decoding.PayloadCodec} is the interface that a schema registry implements.
 */
@NullMarked
package io.millrace.http.decoding;

import org.jspecify.annotations.NullMarked;
