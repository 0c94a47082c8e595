/**
 * Binds the records of the HTTP API to JSON, validates requests against them, and derives their JSON Schemas. The broker
 * and the commands share it. May use common.
 */
@NullMarked
package io.millrace.http.json;

import org.jspecify.annotations.NullMarked;
