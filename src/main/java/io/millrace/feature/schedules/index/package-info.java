/** The pending records of a partition, derived from its log. Pure. */
@NullMarked
package io.millrace.feature.schedules.index;

import org.jspecify.annotations.NullMarked;
