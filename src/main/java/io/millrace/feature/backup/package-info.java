/** Backups of a running broker or cluster to a directory, and their restore. */
@NullMarked
package io.millrace.feature.backup;

import org.jspecify.annotations.NullMarked;
