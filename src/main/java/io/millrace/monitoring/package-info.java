/**
 * Broker metrics, collected on demand from the state that partitions, logs, the metadata image and the JVM publish, and
 * named as Kafka dashboards and alerting rules expect. Also the diagnostic views: history, replicas and hot keys.
 */
@NullMarked
package io.millrace.monitoring;

import org.jspecify.annotations.NullMarked;
