/**
 * Log segments: the log file, its offset, time and transaction indexes, and the roll and retention policies. May use
 * common, common.config, log.record and log.file.
 */
@NullMarked
package io.millrace.log.segment;

import org.jspecify.annotations.NullMarked;
