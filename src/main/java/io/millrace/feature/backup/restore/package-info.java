/** Turns a backup into the data of a new broker or cluster, and keeps what has expired since. */
@NullMarked
package io.millrace.feature.backup.restore;

import org.jspecify.annotations.NullMarked;
