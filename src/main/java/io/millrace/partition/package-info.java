/**
 * The partitions that this broker hosts: the worker verticles that own them, and the state that only an owner may
 * modify. May use cluster, cluster.controller, cluster.runtime, common, config, metrics, partition.flush,
 * partition.role, partition.waiting, record, replica, storage, storage.compaction, storage.directory and
 * storage.producer.
 */
@NullMarked
package io.millrace.partition;

import org.jspecify.annotations.NullMarked;
