/**
 * Log replication between brokers. Followers fetch from leaders, with many partitions in one session.
 *
 * <pre>
 *   follower broker                                              leader broker
 *   owner ─ FollowerPosition ─► ReplicaFetchers ─► ReplicaFetcher ══ request: changed fetch positions ════► ReplicaFetchServer
 *     ▲                                               │                                                       FollowerSession
 *     └────────────── LeaderFetchResult ◄──────────────────┘ ◄══ response: records, high watermarks, divergences ═══┘ ◄─ owner: log end moved
 * </pre>
 *
 * <p>Messages from other brokers are only hints: every response echoes its request's position, and the partition owners
 * verify the leader epoch and offset again. A lost or duplicated message costs time but never data.
 */
@NullMarked
package io.millrace.partition.replication;

import org.jspecify.annotations.NullMarked;
