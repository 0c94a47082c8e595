/**
 * Broker-wide limits on the memory that requests and responses hold, and the spool file for the frames of slow clients.
 */
@NullMarked
package io.millrace.kafka.net.memory;

import org.jspecify.annotations.NullMarked;
