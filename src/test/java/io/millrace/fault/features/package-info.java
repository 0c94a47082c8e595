/** The loads that {@code bin/fault-test --features} adds. */
@NullMarked
package io.millrace.fault.features;

import org.jspecify.annotations.NullMarked;
