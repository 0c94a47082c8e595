/**
 * Watches the heap of a broker: warns while it fills, and ends a process that is stuck in garbage collection. May use common, http
 * and metrics.
 */
@NullMarked
package io.millrace.node.memory;

import org.jspecify.annotations.NullMarked;
