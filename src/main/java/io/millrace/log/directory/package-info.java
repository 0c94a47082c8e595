/**
 * Manages a broker's log directories: log discovery and loading at startup, directory identity, and moves between
 * directories. Pure. May use common, log, log.checkpoint, log.file, log.record, log.recovery, log.remote, log.segment and log.wal.
 */
@NullMarked
package io.millrace.log.directory;

import org.jspecify.annotations.NullMarked;
