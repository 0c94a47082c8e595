/** Schedule topics, whose records are delivered to a target topic when they are due. */
@NullMarked
package io.millrace.feature.schedules;

import org.jspecify.annotations.NullMarked;
