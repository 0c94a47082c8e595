/**
 * Broker-local administration: log directories and log levels. May use metadata, common, partition,
 * partition.housekeeping, partition.waiting, log and log.directory.
 */
@NullMarked
package io.millrace.partition.logdir;

import org.jspecify.annotations.NullMarked;
