/** Reads CSV input for {@code produce}: finds its dialect, and converts rows to keys, JSON values and headers. */
@NullMarked
package io.millrace.cli.csv;

import org.jspecify.annotations.NullMarked;
