/**
 * Manages a broker's log directories: log discovery and loading at startup, directory identity, and moves between
 * directories. May use common, common.memory, config, record, storage, storage.file, storage.segment and storage.tier.
 */
@NullMarked
package io.millrace.storage.directory;

import org.jspecify.annotations.NullMarked;
