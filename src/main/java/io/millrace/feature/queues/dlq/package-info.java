/**
 * Dead-letter queues (KIP-1191). Copies the records that a group fails to process to its DLQ topic, with the consumer
 * and the failure reason.
 */
@NullMarked
package io.millrace.feature.queues.dlq;

import org.jspecify.annotations.NullMarked;
