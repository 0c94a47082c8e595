/**
 * Decides which partitions this broker hosts and on which owners: the pool of owners, its reconciliation with the
 * metadata, and the detection of owners that have stalled.
 */
@NullMarked
package io.millrace.partition.hosting;

import org.jspecify.annotations.NullMarked;
