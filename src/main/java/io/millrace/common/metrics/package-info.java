/**
 * Broker metrics: counters and latency histograms that hot paths update without locking, allocation or name lookups,
 * and their exposition for Prometheus. Pure. May depend on common only.
 */
@NullMarked
package io.millrace.common.metrics;

import org.jspecify.annotations.NullMarked;
