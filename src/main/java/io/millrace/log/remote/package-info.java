/**
 * The local side of tiered storage: segments that are ready for upload, and downloaded chunks. May use common, common.config,
 * log.record, log, log.file and log.segment.
 */
@NullMarked
package io.millrace.log.remote;

import org.jspecify.annotations.NullMarked;
