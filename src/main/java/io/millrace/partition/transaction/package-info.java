/** The interfaces between partitions and the transaction coordinator: verification of appends, and markers. */
@NullMarked
package io.millrace.partition.transaction;

import org.jspecify.annotations.NullMarked;
