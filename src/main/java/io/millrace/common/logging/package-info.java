/** Programmatic logging setup: one line format, and no configuration file to parse at startup. */
@NullMarked
package io.millrace.common.logging;

import org.jspecify.annotations.NullMarked;
