/**
 * Flushing of an owner's logs: when a flush is due, group commits that fsync several logs together, and disk health.
 */
@NullMarked
package io.millrace.partition.flush;

import org.jspecify.annotations.NullMarked;
