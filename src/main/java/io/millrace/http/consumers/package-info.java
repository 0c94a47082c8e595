/**
 * Consumers that the broker hosts for HTTP clients. They are full group members (KIP-848) with their own positions.
 * Each lives on its group's coordinator, so every broker knows where to forward a request. All consumers of a broker
 * are owned by the context of {@link io.millrace.http.consumers.ConsumerHub}.
 */
@NullMarked
package io.millrace.http.consumers;

import org.jspecify.annotations.NullMarked;
