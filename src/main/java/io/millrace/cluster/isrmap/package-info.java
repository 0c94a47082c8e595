/**
 * The ISR map: every broker publishes the state and load of its replicas and log directories, and every broker reads
 * all reports from local memory. The map is advisory. The metadata log is the authority for leaders and ISRs.
 */
@NullMarked
package io.millrace.cluster.isrmap;

import org.jspecify.annotations.NullMarked;
