/**
 * What a restore depends on: writes the backups of compacted logs in bundles, deletes obsolete ones, and checks the
 * objects of tiered partitions.
 */
@NullMarked
package io.millrace.feature.tiering.backup;

import org.jspecify.annotations.NullMarked;
