/**
 * The local side of tiered storage: segments that are ready for upload, and downloaded chunks. Pure. May use common,
 * log, log.file, log.record and log.segment.
 */
@NullMarked
package io.millrace.log.remote;

import org.jspecify.annotations.NullMarked;
