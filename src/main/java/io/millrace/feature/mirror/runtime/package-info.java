/**
 * Mirrors topics from other clusters: assigns partitions to fetchers, creates mirror topics, syncs committed offsets,
 * and promotes topics.
 *
 * <pre>
 *   image ─► OpenLinks ─ MirroredPartition ─► MirrorSource ══ Kafka's Fetch ══► any broker that speaks Kafka's protocol
 *                              ▲                   │
 *   owner ◄── LeaderFetchResult ────┴───────────────────┘
 * </pre>
 *
 * <p>A mirror partition has a local leader and followers like any other. Its leader fetches the records from the
 * source, preserving their offsets, leader epochs and bytes.
 */
@NullMarked
package io.millrace.feature.mirror.runtime;

import org.jspecify.annotations.NullMarked;
