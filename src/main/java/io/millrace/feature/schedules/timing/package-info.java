/** The headers that say when a record is due, and the times that follow from them. Pure. */
@NullMarked
package io.millrace.feature.schedules.timing;

import org.jspecify.annotations.NullMarked;
