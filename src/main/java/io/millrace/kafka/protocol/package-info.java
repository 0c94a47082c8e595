/**
 * The Kafka wire protocol, built on the generated messages of kafka-clients: framing, headers and encoding. May use
 * common and log.record.
 */
@NullMarked
package io.millrace.kafka.protocol;

import org.jspecify.annotations.NullMarked;
