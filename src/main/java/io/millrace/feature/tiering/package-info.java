/** Tiered storage in an S3-compatible bucket, cluster backup and restore, and the restore of deleted topics. */
@NullMarked
package io.millrace.feature.tiering;

import org.jspecify.annotations.NullMarked;
