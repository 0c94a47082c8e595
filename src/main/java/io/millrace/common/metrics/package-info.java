/**
 * Broker metrics: counters and latency histograms that hot paths update without locking, allocation or name lookups,
 * and the interfaces through which {@code monitoring.prometheus} exports them to Micrometer. Pure.
 */
@NullMarked
package io.millrace.common.metrics;

import org.jspecify.annotations.NullMarked;
