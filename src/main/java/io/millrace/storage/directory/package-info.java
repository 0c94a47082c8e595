/**
 * All logs of a node over its log directories: finding and loading them at start, whose data they are, and moves
 * between directories. May use common, common.memory, config, record, storage, storage.file, storage.segment and
 * storage.tier.
 */
@NullMarked
package io.millrace.storage.directory;

import org.jspecify.annotations.NullMarked;
