/** Attributes requests, traffic and errors to the clients that cause them. */
@NullMarked
package io.millrace.kafka.net.tracking;

import org.jspecify.annotations.NullMarked;
