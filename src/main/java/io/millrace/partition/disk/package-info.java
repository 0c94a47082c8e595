/**
 * Monitors free disk space against {@code disk.min.free.bytes}, locally and on followers, to throttle or reject
 * producers. May use metadata, common, common.text, common.metrics, partition, partition.waiting, cluster.rpc, log and
 * log.directory.
 */
@NullMarked
package io.millrace.partition.disk;

import org.jspecify.annotations.NullMarked;
