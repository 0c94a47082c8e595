/** Monitors the broker's heap: warns as it fills, and exits a process that is stuck in garbage collection. */
@NullMarked
package io.millrace.server.memory;

import org.jspecify.annotations.NullMarked;
