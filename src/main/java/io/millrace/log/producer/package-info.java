/**
 * The producer state of a log: sequence numbers, open transactions, and their snapshots on disk. May use common,
 * common.memory, log.record and log.file.
 */
@NullMarked
package io.millrace.log.producer;

import org.jspecify.annotations.NullMarked;
