/**
 * The REST proxy API for topics, records and consumers, compatible with clients of the Strimzi Kafka Bridge and
 * Confluent's REST proxy v2.
 */
@NullMarked
package io.millrace.http.proxy;

import org.jspecify.annotations.NullMarked;
