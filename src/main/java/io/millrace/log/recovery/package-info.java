/**
 * Loads a log from its files: crash recovery, the detection of missing segments, and the expiry of truncated tails.
 * Pure. May use common, log, log.checkpoint, log.file, log.producer, log.record, log.salvage and log.segment.
 */
@NullMarked
package io.millrace.log.recovery;

import org.jspecify.annotations.NullMarked;
