/** How long clients wait for a slow broker, with default timeouts everywhere: {@code scripts/fault-test --only failover}. */
@NullMarked
package io.millrace.fault.failover;

import org.jspecify.annotations.NullMarked;
