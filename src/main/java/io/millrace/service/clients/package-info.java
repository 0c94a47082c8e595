/**
 * Client metrics (KIP-714): subscriptions and the most recently pushed values. May use cluster, common, config.key and
 * metrics.
 */
@NullMarked
package io.millrace.service.clients;

import org.jspecify.annotations.NullMarked;
