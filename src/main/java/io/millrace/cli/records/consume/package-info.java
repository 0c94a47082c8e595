/** The {@code consume} command: reading ranges or as a group member, and printing the records. */
@NullMarked
package io.millrace.cli.records.consume;

import org.jspecify.annotations.NullMarked;
