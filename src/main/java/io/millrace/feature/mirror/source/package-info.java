/**
 * Fetches mirrored topics from source clusters as an ordinary consumer. Uses Kafka's client for connections, TLS and
 * authentication, but not for decoding records. May depend on mirror, partition.role, replica, record, cluster and
 * common; only the root depends on it.
 */
@NullMarked
package io.millrace.feature.mirror.source;

import org.jspecify.annotations.NullMarked;
