/**
 * TLS for inter-broker sockets: those of the event bus, which Vert.x opens itself, and those of replication. May depend
 * on {@code security} and on {@code net}.
 */
@NullMarked
package io.millrace.cluster.tls;

import org.jspecify.annotations.NullMarked;
