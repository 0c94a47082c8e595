/**
 * The rules for passing appends to owners: which owner a partition has, how much may be queued, and how a producer's
 * order is kept after a rejection.
 */
@NullMarked
package io.millrace.partition.dispatch;

import org.jspecify.annotations.NullMarked;
