/**
 * Programmatic logging setup: one line format, and no configuration file to parse at startup. Depends on Logback and
 * SLF4J only.
 */
@NullMarked
package io.millrace.common.logging;

import org.jspecify.annotations.NullMarked;
