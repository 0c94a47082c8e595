/**
 * Filters written in CEL, the Common Expression Language. This is the only package that uses the CEL library, which is
 * loaded when the first expression is compiled. May depend on filter, record and common.
 */
@NullMarked
package io.millrace.log.filter.cel;

import org.jspecify.annotations.NullMarked;
