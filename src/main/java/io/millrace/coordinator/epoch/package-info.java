/** Confirms that a broker still leads the partition of a coordinator shard in its leader epoch. */
@NullMarked
package io.millrace.coordinator.epoch;

import org.jspecify.annotations.NullMarked;
