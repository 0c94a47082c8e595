/**
 * The producer state of a log: sequence numbers, open transactions, and their snapshots on disk. Pure. May use common,
 * log.file and log.record.
 */
@NullMarked
package io.millrace.log.producer;

import org.jspecify.annotations.NullMarked;
