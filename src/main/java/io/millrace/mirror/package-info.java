/**
 * Topics of other clusters, copied here: who follows which partition, which topics there are to be, where their groups stand, and how they
 * become this cluster's own.
 *
 * <pre>
 *   image ─► Mirroring ─ MirroredPartition ─► MirrorSource ══ Kafka's Fetch ══► any broker that speaks Kafka's protocol
 *                              ▲                   │
 *   owner ◄── LeaderAnswer ────┴───────────────────┘
 * </pre>
 *
 * <p>A mirrored partition is led here like any other, and its own followers copy it as always; its leader gets the records from outside, with
 * the offsets, leader epochs and bytes that they have there. May depend on partition, cluster, service, share, mirror.compare, coordinator.group.command,
 * replica, storage, record, config and common.
 */
@NullMarked
package io.millrace.mirror;

import org.jspecify.annotations.NullMarked;
