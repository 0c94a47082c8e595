/** Writes slices of log files to sockets: zero-copy where possible, and in chunks with TLS. */
@NullMarked
package io.millrace.kafka.net.slice;

import org.jspecify.annotations.NullMarked;
