/** How long clients wait for a slow broker or a broken link, with default timeouts: {@code scripts/fault-test --only failover} and {@code links}. */
@NullMarked
package io.millrace.fault.failover;

import org.jspecify.annotations.NullMarked;
