/**
 * Background maintenance of a broker's partitions: compaction, scrubbing, moves between log directories, and scaling
 * the number of owners.
 */
@NullMarked
package io.millrace.partition.housekeeping;

import org.jspecify.annotations.NullMarked;
