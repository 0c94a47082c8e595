/**
 * Record filters: substring search and the interface for expression filters. Also detects the format of keys and
 * values, so that filters and displayed output agree. Pure: confined to its caller. May use common and log.record.
 */
@NullMarked
package io.millrace.filter;

import org.jspecify.annotations.NullMarked;
