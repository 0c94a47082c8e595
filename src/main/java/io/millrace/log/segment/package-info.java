/**
 * Log segments: the log file, its offset, time and transaction indexes, and the roll and retention policies. Pure. May
 * use common, log.file and log.record.
 */
@NullMarked
package io.millrace.log.segment;

import org.jspecify.annotations.NullMarked;
