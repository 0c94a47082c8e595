/** Handlers for share groups (KIP-932): membership, fetching, acknowledgements and offsets. */
@NullMarked
package io.millrace.feature.queues.kafka;

import org.jspecify.annotations.NullMarked;
