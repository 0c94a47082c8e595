/**
 * The REST proxy API for topics, records and consumers, compatible with clients of the Strimzi Kafka Bridge and
 * Confluent's REST proxy v2. May depend on the other {@code http} packages but the server, on service, cluster,
 * coordinator.group, record, config, security.access and common.
 */
@NullMarked
package io.millrace.http.proxy;

import org.jspecify.annotations.NullMarked;
