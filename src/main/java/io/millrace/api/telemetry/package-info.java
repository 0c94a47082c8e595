/** Handlers for client metrics subscriptions and pushes (KIP-714). May use api, cluster, common and service.clients. */
@NullMarked
package io.millrace.api.telemetry;

import org.jspecify.annotations.NullMarked;
