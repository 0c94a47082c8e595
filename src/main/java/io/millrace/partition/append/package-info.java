/**
 * The appends of a request and their wait for the high watermark, and a leader's rules for mirrored and restored
 * partitions. The owner of a partition drives them.
 */
@NullMarked
package io.millrace.partition.append;

import org.jspecify.annotations.NullMarked;
