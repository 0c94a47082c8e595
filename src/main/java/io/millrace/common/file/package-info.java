/** Crash-safe atomic file replacement, and reads of file ranges. Pure. */
@NullMarked
package io.millrace.common.file;

import org.jspecify.annotations.NullMarked;
