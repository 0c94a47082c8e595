/**
 * The log of one partition: append, read, flush, retention and truncation, with a single owner per log. Plain
 * Java on file channels. Pure. May use common.
 */
@NullMarked
package io.millrace.log;

import org.jspecify.annotations.NullMarked;
