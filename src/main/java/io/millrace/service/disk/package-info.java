/**
 * Monitors free disk space against {@code disk.min.free.bytes}, locally and on followers, to throttle or reject
 * producers. May use cluster, common, common.text, metrics, partition, partition.waiting, peer, storage and
 * storage.directory.
 */
@NullMarked
package io.millrace.service.disk;

import org.jspecify.annotations.NullMarked;
