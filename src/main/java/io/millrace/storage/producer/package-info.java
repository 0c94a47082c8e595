/**
 * The producer state of a log: sequence numbers, open transactions, and their snapshots on disk. May use common,
 * common.memory, record and storage.file.
 */
@NullMarked
package io.millrace.storage.producer;

import org.jspecify.annotations.NullMarked;
