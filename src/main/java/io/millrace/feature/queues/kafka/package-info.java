/**
 * Handlers for share groups (KIP-932): membership, fetching, acknowledgements and offsets. May use {@code share},
 * {@code service} and what {@code api} uses.
 */
@NullMarked
package io.millrace.feature.queues.kafka;

import org.jspecify.annotations.NullMarked;
