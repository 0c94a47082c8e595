/**
 * Log segments: the log file, its offset, time and transaction indexes, and the roll and retention policies. May use
 * common, config, record and storage.file.
 */
@NullMarked
package io.millrace.storage.segment;

import org.jspecify.annotations.NullMarked;
