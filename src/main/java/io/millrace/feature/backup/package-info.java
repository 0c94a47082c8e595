/** Backups of a running standalone broker to a directory, which a broker can start from. */
@NullMarked
package io.millrace.feature.backup;

import org.jspecify.annotations.NullMarked;
