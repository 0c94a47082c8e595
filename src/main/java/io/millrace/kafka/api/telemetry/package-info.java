/** Handlers for client metrics subscriptions and pushes (KIP-714). May use kafka.api, metadata, common and monitoring.clients. */
@NullMarked
package io.millrace.kafka.api.telemetry;

import org.jspecify.annotations.NullMarked;
