/**
 * TLS and SASL on a listener, and the identity of the client on each connection.
 */
@NullMarked
package io.millrace.kafka.net.security;

import org.jspecify.annotations.NullMarked;
