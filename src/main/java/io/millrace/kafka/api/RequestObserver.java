package io.millrace.kafka.api;

import io.millrace.security.audit.AuditedCaller;
import java.util.Optional;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Observes every request and its response, and can block requests that must not go unrecorded. Called on the
 * connections' event loops.
 */
public interface RequestObserver {
    /** An observer that does nothing. */
    RequestObserver NONE = new RequestObserver() {
        @Override
        public Optional<RequestDeniedException> rejection(ApiKeys key) {
            return Optional.empty();
        }

        @Override
        public void onResponse(RequestContext context, ApiKeys key, ApiMessage request, ApiMessage answer) {}

        @Override
        public void onAuthentication(AuditedCaller who, String mechanism, String complaint) {}
    };

    /** Returns the reason why requests of an API are currently rejected, if any. */
    Optional<RequestDeniedException> rejection(ApiKeys key);

    /**
     * Called when a request has completed or been rejected. The request's records are already released, and the
     * response's must not be touched.
     */
    void onResponse(RequestContext context, ApiKeys key, ApiMessage request, ApiMessage answer);

    /**
     * Called after an authentication attempt.
     *
     * @param who the caller, with the name that it presented
     * @param complaint the failure reason, without any client-supplied data; empty on success
     */
    void onAuthentication(AuditedCaller who, String mechanism, String complaint);
}
