/**
 * The Netty handlers below the HTTP server: protocol detection, TLS, and the limit on unsent output.
 */
@NullMarked
package io.millrace.kafka.net.http;

import org.jspecify.annotations.NullMarked;
