/** What operators do to a cluster of three brokers under load: {@code scripts/fault-test --only operator}. */
@NullMarked
package io.millrace.fault.operator;

import org.jspecify.annotations.NullMarked;
