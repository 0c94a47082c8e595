/**
 * Monitors free disk space against {@code disk.min.free.bytes}, locally and on followers, to throttle or reject
 * producers.
 */
@NullMarked
package io.millrace.partition.disk;

import org.jspecify.annotations.NullMarked;
