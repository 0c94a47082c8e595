/**
 * Owns the space on the disks of the log directories. {@code DiskSpacePolicy} decides what yields, {@code DiskSpaceMonitor} throttles and
 * rejects producers, and {@code DiskSpaceReclaimer} frees space.
 */
@NullMarked
package io.millrace.partition.disk;

import org.jspecify.annotations.NullMarked;
