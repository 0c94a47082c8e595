/**
 * The partitions that this broker hosts: the worker verticles that own them, and the state that only an owner may
 * modify. May use metadata, metadata.controller, metadata.runtime, common, common.config, common.metrics, partition.flush,
 * partition.role, partition.waiting, log.record, partition.replica, log, log.compaction, log.directory and
 * log.producer.
 */
@NullMarked
package io.millrace.partition;

import org.jspecify.annotations.NullMarked;
