/**
 * Dead-letter queues (KIP-1191). Copies the records that a group fails to process to its DLQ topic, with the consumer
 * and the failure reason. May use cluster, cluster.controller, common, config, metrics, record, service.data and
 * service.metadata.
 */
@NullMarked
package io.millrace.deadletter;

import org.jspecify.annotations.NullMarked;
