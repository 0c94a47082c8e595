/**
 * Examines the tail that recovery truncates: tells a torn write from corruption, and saves valid records. Pure. May use
 * common, log.file, log.record and log.segment.
 */
@NullMarked
package io.millrace.log.salvage;

import org.jspecify.annotations.NullMarked;
