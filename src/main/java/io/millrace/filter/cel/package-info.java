/**
 * Filters written in CEL, the Common Expression Language. This is the only package that uses the CEL library, which is
 * loaded when the first expression is compiled. Pure. May use common, filter and log.record.
 */
@NullMarked
package io.millrace.filter.cel;

import org.jspecify.annotations.NullMarked;
