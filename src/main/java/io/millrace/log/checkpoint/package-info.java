/**
 * What a log records for its next startup: requests for checkpoints, the bytes that they do not cover yet, and the
 * marker of missing records. Pure. May use common and log.file.
 */
@NullMarked
package io.millrace.log.checkpoint;

import org.jspecify.annotations.NullMarked;
