/** Broker-local administration: log directories and log levels. */
@NullMarked
package io.millrace.partition.logdir;

import org.jspecify.annotations.NullMarked;
