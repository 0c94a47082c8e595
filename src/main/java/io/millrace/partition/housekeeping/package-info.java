/**
 * The node's regular work on its partitions: compaction, reading records again for damage, moves between log
 * directories, the number of owners. May use cluster, cluster.controller.placement,
 * cluster.runtime, common, common.memory, config, partition, partition.waiting,
 * storage, storage.compaction and storage.directory.
 */
@NullMarked
package io.millrace.partition.housekeeping;

import org.jspecify.annotations.NullMarked;
