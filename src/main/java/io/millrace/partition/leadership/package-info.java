/** Confirms that a leader is still current, which a partitioned or paused broker cannot tell on its own. */
@NullMarked
package io.millrace.partition.leadership;

import org.jspecify.annotations.NullMarked;
