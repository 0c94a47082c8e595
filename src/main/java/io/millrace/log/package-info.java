/**
 * The log of one partition: append, read, flush, recovery, retention and truncation, with a single owner per log. Plain
 * Java on file channels. May use common, common.memory, common.config, log.record, log.file, log.producer and
 * log.segment.
 */
@NullMarked
package io.millrace.log;

import org.jspecify.annotations.NullMarked;
