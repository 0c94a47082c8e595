/**
 * Share consumers (KIP-932) that the broker hosts for HTTP clients. They are group members alongside Java clients, and
 * the partition leaders track their acquired records. Owned by the context of {@code http.consumers}, which dispatches
 * by consumer type.
 */
@NullMarked
package io.millrace.feature.queues.http.share;

import org.jspecify.annotations.NullMarked;
