/**
 * Manages a broker's log directories: log discovery and loading at startup, directory identity, and moves between
 * directories. May use common, common.memory, common.config, log.record, log, log.file, log.segment and log.remote.
 */
@NullMarked
package io.millrace.log.directory;

import org.jspecify.annotations.NullMarked;
