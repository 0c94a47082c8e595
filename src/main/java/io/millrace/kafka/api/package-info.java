/**
 * One handler for each Kafka API key, the table that lists them, and the single mapping from internal errors to error
 * codes.
 */
@NullMarked
package io.millrace.kafka.api;

import org.jspecify.annotations.NullMarked;
