/** Queues: share consumers (KIP-932) and dead-letter queues. The members of a share group are managed by the group coordinator, because they are stored in its topic. */
@NullMarked
package io.millrace.feature.queues;

import org.jspecify.annotations.NullMarked;
