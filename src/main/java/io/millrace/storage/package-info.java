/**
 * The log of one partition: append, read, flush, recovery, retention and truncation, with a single owner per log. Plain
 * Java on file channels. May use common, common.memory, config, record, storage.file, storage.producer and
 * storage.segment.
 */
@NullMarked
package io.millrace.storage;

import org.jspecify.annotations.NullMarked;
