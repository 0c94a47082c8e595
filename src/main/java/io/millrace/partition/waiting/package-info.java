/**
 * Waiting on partitions, and delivering results on the waiter's context: parked fetches, timers and blocking file I/O.
 */
@NullMarked
package io.millrace.partition.waiting;

import org.jspecify.annotations.NullMarked;
