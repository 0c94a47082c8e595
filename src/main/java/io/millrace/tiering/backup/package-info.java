/**
 * What a restore depends on: writes the backups of compacted logs in bundles, deletes obsolete ones, and checks the objects of tiered partitions. May
 * use partition, partition.waiting, cluster, store, store.s3, storage, record and common.
 */
@NullMarked
package io.millrace.tiering.backup;

import org.jspecify.annotations.NullMarked;
