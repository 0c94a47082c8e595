/**
 * What a restore depends on: writes the backups of compacted logs in bundles, deletes obsolete ones, and checks the objects of tiered partitions. May
 * use partition, partition.waiting, metadata, feature.tiering.format, feature.tiering.s3, log, log.record and common.
 */
@NullMarked
package io.millrace.feature.tiering.backup;

import org.jspecify.annotations.NullMarked;
