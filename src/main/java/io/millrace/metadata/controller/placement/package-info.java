/**
 * Replica placement: for new partitions, for draining a broker, and for rebalancing. Pure. May use common,
 * security.access, metadata, metadata.controller.replica and metadata.internaltopic.
 */
@NullMarked
package io.millrace.metadata.controller.placement;

import org.jspecify.annotations.NullMarked;
