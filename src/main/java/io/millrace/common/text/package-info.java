/**
 * Text handling: byte order marks, UTF-16, line endings and invisible whitespace in input, number formatting for
 * messages, and suggestions for misspelled names. Pure.
 */
@NullMarked
package io.millrace.common.text;

import org.jspecify.annotations.NullMarked;
