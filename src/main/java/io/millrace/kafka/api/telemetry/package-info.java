/** Handlers for client metrics subscriptions and pushes (KIP-714). */
@NullMarked
package io.millrace.kafka.api.telemetry;

import org.jspecify.annotations.NullMarked;
