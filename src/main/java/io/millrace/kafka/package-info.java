/** The Kafka protocol: its encoding, the connections that carry it, and one handler for each API key. */
@NullMarked
package io.millrace.kafka;

import org.jspecify.annotations.NullMarked;
