/** Handlers for streams groups (KIP-1071): heartbeat and describe. */
@NullMarked
package io.millrace.kafka.api.streams;

import org.jspecify.annotations.NullMarked;
