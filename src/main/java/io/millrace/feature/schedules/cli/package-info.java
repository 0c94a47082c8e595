/** The {@code schedule} command. */
@NullMarked
package io.millrace.feature.schedules.cli;

import org.jspecify.annotations.NullMarked;
