/**
 * One Micrometer registry for Vert.x, JVM and broker metrics, and its Prometheus exposition. This is the only package
 * that depends on Micrometer and Prometheus.
 */
@NullMarked
package io.millrace.monitoring.prometheus;

import org.jspecify.annotations.NullMarked;
