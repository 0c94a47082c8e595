/** TLS for inter-broker sockets: those of the event bus, which Vert.x opens itself, and those of replication. */
@NullMarked
package io.millrace.cluster.tls;

import org.jspecify.annotations.NullMarked;
