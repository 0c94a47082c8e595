/**
 * Replica placement: for new partitions, for draining a broker, and for rebalancing. Pure. May use common and metadata.
 */
@NullMarked
package io.millrace.metadata.controller.placement;

import org.jspecify.annotations.NullMarked;
