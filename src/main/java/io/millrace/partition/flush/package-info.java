/**
 * Flushing of an owner's logs: when a flush is due, group commits that fsync several logs together, and disk health.
 * May use common, common.config, common.metrics, partition.waiting and log.
 */
@NullMarked
package io.millrace.partition.flush;

import org.jspecify.annotations.NullMarked;
