package io.millrace.kafka.api.audit;

import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Extracts the resources and results of a request for the audit log.
 *
 * @param <Q> generated request message
 * @param <R> generated response message
 */
@FunctionalInterface
interface AuditExtractor<Q extends ApiMessage, R extends ApiMessage> {
    void extract(Q request, R answer, RequestAuditRecorder requestAuditRecorder);
}
