/**
 * Compares the local logs with the metadata, and plans their next states. Pure. May use common, log.directory, log.file and metadata.
 */
@NullMarked
package io.millrace.partition.lifecycle;

import org.jspecify.annotations.NullMarked;
