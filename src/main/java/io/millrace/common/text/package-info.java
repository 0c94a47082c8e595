/**
 * Text handling: byte order marks, UTF-16, line endings and invisible whitespace in input, number formatting for
 * messages, and suggestions for misspelled names. Depends on nothing.
 */
@NullMarked
package io.millrace.common.text;

import org.jspecify.annotations.NullMarked;
