/** The {@code dump-log} command, which prints segments, indexes and producer snapshots. */
@NullMarked
package io.millrace.cli.records.dump;

import org.jspecify.annotations.NullMarked;
