/** Crash-safe atomic file replacement, and reads of file ranges. Depends on nothing. */
@NullMarked
package io.millrace.common.file;

import org.jspecify.annotations.NullMarked;
