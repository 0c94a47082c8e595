/**
 * Share consumers (KIP-932) that the broker hosts for HTTP clients, with their validation and authorization. They are group members
 * alongside Java clients, and the partition leaders track their acquired records. Owned by the context of the consumer hub.
 * Also the use cases that create and delete queues.
 */
@NullMarked
package io.millrace.feature.queues.service;

import org.jspecify.annotations.NullMarked;
