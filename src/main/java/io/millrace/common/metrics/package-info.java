/**
 * Broker metrics: counters and latency histograms that hot paths update without locking, allocation or name lookups,
 * and their exposition for Prometheus. Pure.
 */
@NullMarked
package io.millrace.common.metrics;

import org.jspecify.annotations.NullMarked;
