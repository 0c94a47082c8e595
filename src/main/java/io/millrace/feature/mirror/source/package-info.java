/**
 * Fetches mirrored topics from source clusters as an ordinary consumer. Uses Kafka's client for connections, TLS and
 * authentication, but not for decoding records.
 */
@NullMarked
package io.millrace.feature.mirror.source;

import org.jspecify.annotations.NullMarked;
