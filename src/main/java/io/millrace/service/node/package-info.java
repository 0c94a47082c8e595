/**
 * Broker-local administration: log directories and log levels. May use cluster, common, partition,
 * partition.housekeeping, partition.waiting, storage and storage.directory.
 */
@NullMarked
package io.millrace.service.node;

import org.jspecify.annotations.NullMarked;
