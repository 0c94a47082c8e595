/**
 * The write-ahead log (WAL) of a log directory, which makes small appends to many partitions durable with one fsync.
 * Pure. May use common, log.checkpoint, log.file, log.record and log.segment.
 */
@NullMarked
package io.millrace.log.wal;

import org.jspecify.annotations.NullMarked;
