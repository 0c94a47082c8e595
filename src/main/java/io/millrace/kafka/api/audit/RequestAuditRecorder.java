package io.millrace.kafka.api.audit;

import io.millrace.kafka.api.RequestContext;
import io.millrace.security.audit.Activity;
import io.millrace.security.audit.AuditAction;
import io.millrace.security.audit.AuditLog;
import io.millrace.security.audit.AuditOutcome;
import io.millrace.security.audit.AuditedApi;
import io.millrace.security.audit.AuditedCaller;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Writes the events that a {@link AuditExtractor} finds in one request to the audit log. Confined to that request. */
final class RequestAuditRecorder {
    /** The errors that indicate a denial. */
    private static final Set<Errors> DENIAL_ERRORS = EnumSet.of(
            Errors.TOPIC_AUTHORIZATION_FAILED,
            Errors.GROUP_AUTHORIZATION_FAILED,
            Errors.CLUSTER_AUTHORIZATION_FAILED,
            Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
            Errors.DELEGATION_TOKEN_AUTHORIZATION_FAILED);

    private final AuditLog auditLog;
    private final RequestContext context;
    private @Nullable AuditedCaller caller;

    RequestAuditRecorder(AuditLog auditLog, RequestContext context) {
        this.auditLog = auditLog;
        this.context = context;
    }

    /** Returns whether an operation with this result may need an event. */
    boolean shouldRecord(AuditedApi api, short errorCode) {
        return errorCode != 0 || auditLog.isAudited(api.kind());
    }

    /** Returns the activity that the handler has set for a resource. A denied request has none. */
    Optional<Activity> activityOf(String name) {
        return context.auditActivity(name);
    }

    void add(AuditedApi api, @Nullable String name, short errorCode) {
        add(api, name, errorCode, "");
    }

    /** Records one resource of a request. {@code detail} must not contain secrets. */
    void add(AuditedApi api, @Nullable String name, short errorCode, String detail) {
        Errors error = errorCode == 0 ? Errors.NONE : Errors.forCode(errorCode);
        boolean refused = DENIAL_ERRORS.contains(error);
        if (!refused && !auditLog.isAudited(api.kind())) {
            return;
        }
        AuditOutcome auditOutcome = error == Errors.NONE
                ? AuditOutcome.SUCCESS
                : refused ? AuditOutcome.denied(error.name()) : AuditOutcome.failed(error.name());
        AuditAction action = new AuditAction(api, name == null ? "" : name, detail, auditOutcome);
        String requestId = Integer.toString(context.correlationId());
        // A reset cannot be told from the commits of a consumer that assigns its own partitions.
        if (api.name().equals(ApiKeys.OFFSET_COMMIT.name)) {
            auditLog.recordRoutine(caller(), action, requestId);
        } else {
            auditLog.record(caller(), action, requestId);
        }
    }

    /** Records a resource only if access was denied. */
    void addIfDenied(AuditedApi api, @Nullable String name, short errorCode) {
        if (errorCode != 0 && DENIAL_ERRORS.contains(Errors.forCode(errorCode))) {
            add(api, name, errorCode);
        }
    }

    private AuditedCaller caller() {
        AuditedCaller known = caller;
        if (known == null) {
            known = new AuditedCaller(context.caller(), context.listener(), context.isEncrypted(), context.clientId());
            caller = known;
        }
        return known;
    }
}
