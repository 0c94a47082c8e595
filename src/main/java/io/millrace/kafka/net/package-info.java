/** The network layer: the Kafka server verticle, connections, response ordering and zero-copy writes. */
@NullMarked
package io.millrace.kafka.net;

import org.jspecify.annotations.NullMarked;
