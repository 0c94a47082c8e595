/**
 * Background maintenance of a broker's partitions: compaction, scrubbing, moves between log directories, and scaling
 * the number of owners. May use metadata, metadata.controller.placement, metadata.runtime, common, common.memory, common.config,
 * partition, partition.waiting, log, log.compaction and log.directory.
 */
@NullMarked
package io.millrace.partition.housekeeping;

import org.jspecify.annotations.NullMarked;
