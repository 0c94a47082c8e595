/**
 * Disaster recovery for a cluster that has lost its disks. Reads the brokers' data from remote storage and rebuilds log
 * directories that look like those of a stopped broker. May use feature.tiering.runtime, feature.tiering.backup, feature.tiering.format, feature.tiering.s3,
 * log.directory, metadata, metadata.log, coordinator.group.event, feature.queues.coordinator, log.record, common.config and common.
 */
@NullMarked
package io.millrace.feature.tiering.restore;

import org.jspecify.annotations.NullMarked;
