/** Backups of log directories: logs as of one instant, and the directory that receives them. */
@NullMarked
package io.millrace.log.backup;

import org.jspecify.annotations.NullMarked;
