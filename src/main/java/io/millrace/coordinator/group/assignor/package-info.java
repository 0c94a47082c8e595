/**
 * Server-side assignors for the consumer protocol (KIP-848). The target assignment is a pure function of the
 * subscriptions, the topics and the current assignment. Stateless. Pure. May use common.
 */
@NullMarked
package io.millrace.coordinator.group.assignor;

import org.jspecify.annotations.NullMarked;
