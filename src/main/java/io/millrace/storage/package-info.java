/**
 * The log of one partition: appending, reading, flushing, recovery, retention, truncation, all by its one owner. Plain
 * Java over file channels. May use common, common.memory, config, record, storage.file, storage.producer and storage.segment.
 */
@NullMarked
package io.millrace.storage;

import org.jspecify.annotations.NullMarked;
