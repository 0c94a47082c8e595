/** Log compaction (cleanup.policy=compact). Pure. May use common, log, log.file, log.producer and log.record. */
@NullMarked
package io.millrace.log.compaction;

import org.jspecify.annotations.NullMarked;
