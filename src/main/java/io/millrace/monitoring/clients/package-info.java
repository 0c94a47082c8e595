/**
 * Client metrics (KIP-714): subscriptions and the most recently pushed values. May use metadata, common, common.config.key and
 * common.metrics.
 */
@NullMarked
package io.millrace.monitoring.clients;

import org.jspecify.annotations.NullMarked;
