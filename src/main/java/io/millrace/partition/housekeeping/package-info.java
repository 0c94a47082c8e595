/**
 * Background maintenance of a broker's partitions: compaction, scrubbing, moves between log directories, and scaling
 * the number of owners. May use cluster, cluster.controller.placement, cluster.runtime, common, common.memory, config,
 * partition, partition.waiting, storage, storage.compaction and storage.directory.
 */
@NullMarked
package io.millrace.partition.housekeeping;

import org.jspecify.annotations.NullMarked;
