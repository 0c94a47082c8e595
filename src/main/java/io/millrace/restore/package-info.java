/**
 * Disaster recovery for a cluster that has lost its disks. Reads the brokers' data from remote storage and rebuilds log
 * directories that look like those of a stopped broker. May use tiering, tiering.backup, store, store.s3,
 * storage.directory, cluster, cluster.journal, coordinator.group.event, coordinator.share, record, config and common.
 */
@NullMarked
package io.millrace.restore;

import org.jspecify.annotations.NullMarked;
