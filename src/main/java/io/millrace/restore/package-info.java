/**
 * Brings a cluster back whose disks are lost: reads what the nodes kept in the object store, and makes of it the directories of a node that
 * was stopped. May use tiering, tiering.backup, store, store.s3, storage.directory, cluster, cluster.journal, coordinator.group.event,
 * coordinator.share, record, config and common.
 */
@NullMarked
package io.millrace.restore;

import org.jspecify.annotations.NullMarked;
