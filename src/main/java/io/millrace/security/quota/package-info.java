/**
 * Client quotas: their configuration, resolution for a client, and usage tracking. Names and precedence follow Kafka.
 * Pure. May use common.
 */
@NullMarked
package io.millrace.security.quota;

import org.jspecify.annotations.NullMarked;
