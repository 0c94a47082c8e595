/** The {@code produce} command: parsing its input, and sending and tracking the records. */
@NullMarked
package io.millrace.cli.records.produce;

import org.jspecify.annotations.NullMarked;
