/**
 * One Micrometer registry for Vert.x, JVM and broker metrics, and its Prometheus exposition. This is the only package
 * that depends on Micrometer and Prometheus; to export metrics elsewhere, add a registry here.
 */
@NullMarked
package io.millrace.monitoring.prometheus;

import org.jspecify.annotations.NullMarked;
