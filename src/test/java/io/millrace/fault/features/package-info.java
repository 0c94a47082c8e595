/** The loads that {@code scripts/fault-test --features} adds. */
@NullMarked
package io.millrace.fault.features;

import org.jspecify.annotations.NullMarked;
