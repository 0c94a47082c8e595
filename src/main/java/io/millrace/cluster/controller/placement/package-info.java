/**
 * Replica placement: for new partitions, for draining a broker, and for rebalancing. Pure. May use cluster and common.
 */
@NullMarked
package io.millrace.cluster.controller.placement;

import org.jspecify.annotations.NullMarked;
