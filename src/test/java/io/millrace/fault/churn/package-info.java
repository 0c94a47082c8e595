/**
 * A workload of small writes on many partitions, mixed with everything that removes or relocates records, and the check that a crash
 * loses nothing that was acknowledged and brings back nothing that was deleted.
 */
@NullMarked
package io.millrace.fault.churn;

import org.jspecify.annotations.NullMarked;
