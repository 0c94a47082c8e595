/** Examines the tail that recovery truncates: tells a torn write from corruption, and saves valid records. */
@NullMarked
package io.millrace.log.salvage;

import org.jspecify.annotations.NullMarked;
