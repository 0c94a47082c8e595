/**
 * Share groups (KIP-932) as two pure state machines: {@link io.millrace.coordinator.share.SharePartition} tracks which
 * consumer has acquired each record of a partition, and {@link io.millrace.coordinator.share.ShareCoordinator} persists the
 * durable part of that state. Depends only on {@code coordinator} and {@code common}.
 */
@NullMarked
package io.millrace.coordinator.share;

import org.jspecify.annotations.NullMarked;
