/** Crash-safe atomic file replacement, reads of file ranges, checks of free space, and indexes in scratch files. Pure. */
@NullMarked
package io.millrace.common.file;

import org.jspecify.annotations.NullMarked;
