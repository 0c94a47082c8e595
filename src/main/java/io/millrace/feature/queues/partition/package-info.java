/**
 * The partition leader's side of share groups (KIP-932). Tracks which member has acquired which records of the
 * partitions that this broker leads, and persists that state through the share coordinator.
 */
@NullMarked
package io.millrace.feature.queues.partition;

import org.jspecify.annotations.NullMarked;
