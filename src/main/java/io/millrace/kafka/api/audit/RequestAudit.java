package io.millrace.kafka.api.audit;

import io.millrace.kafka.api.RequestContext;
import io.millrace.kafka.api.RequestDeniedException;
import io.millrace.kafka.api.RequestObserver;
import io.millrace.metadata.ClusterView;
import io.millrace.security.audit.AuditKind;
import io.millrace.security.audit.AuditLog;
import io.millrace.security.audit.AuditedCaller;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes a request to the audit log if its category is enabled or it was denied. Immutable and thread-safe. */
public final class RequestAudit implements RequestObserver {
    private static final Logger log = LoggerFactory.getLogger(RequestAudit.class);

    private final AuditLog auditLog;
    private final boolean canReject;
    private final Map<ApiKeys, Entry> entries = new EnumMap<>(ApiKeys.class);

    /**
     * The audit settings of one API.
     *
     * @param isChange whether every request changes more than records and members' committed offsets
     * @param isRead whether its requests must be inspected
     */
    private record Entry(boolean isChange, boolean isRead, AuditExtractor<ApiMessage, ApiMessage> extractor) {}

    /**
     * Creates the auditor for one broker.
     *
     * @param canReject whether authorization is enabled; if not, responses are not checked for denials
     */
    public RequestAudit(AuditLog auditLog, ClusterView cluster, boolean canReject) {
        this.auditLog = auditLog;
        this.canReject = canReject;
        TopicAuditExtractors.addTo(this);
        ClusterAuditExtractors.addTo(this);
        SecurityAuditExtractors.addTo(this);
        GroupAuditExtractors.addTo(this);
        DescribeAuditExtractors.addTo(this);
        new DataAuditExtractors(cluster).addTo(this);
    }

    <Q extends ApiMessage, R extends ApiMessage> void add(
            ApiKeys key, AuditKind kind, AuditExtractor<Q, R> auditExtractor) {
        add(key, Set.of(kind), auditExtractor);
    }

    /** Registers an API whose requests can fall into several categories. */
    <Q extends ApiMessage, R extends ApiMessage> void add(
            ApiKeys key, Set<AuditKind> kinds, AuditExtractor<Q, R> auditExtractor) {
        boolean isRead = canReject || kinds.stream().anyMatch(auditLog::isAudited);
        entries.put(key, new Entry(kinds.stream().allMatch(AuditKind::isChange), isRead, erase(auditExtractor)));
    }

    // Safe as long as each key is registered with an extractor of its own message types, as for handlers.
    @SuppressWarnings("unchecked")
    private static AuditExtractor<ApiMessage, ApiMessage> erase(
            AuditExtractor<? extends ApiMessage, ? extends ApiMessage> auditExtractor) {
        return (AuditExtractor<ApiMessage, ApiMessage>) auditExtractor;
    }

    /** Returns whether an extractor is registered for an API. */
    public boolean hasExtractor(ApiKeys key) {
        return entries.containsKey(key);
    }

    @Override
    public Optional<RequestDeniedException> rejection(ApiKeys key) {
        Entry entry = entries.get(key);
        return entry == null || !entry.isChange()
                ? Optional.empty()
                : auditLog.blockingError().map(reason -> new RequestDeniedException(Errors.POLICY_VIOLATION, reason));
    }

    @Override
    public void onResponse(RequestContext context, ApiKeys key, ApiMessage request, ApiMessage answer) {
        Entry entry = entries.get(key);
        if (entry != null && entry.isRead()) {
            try {
                extractEvents(context, key, request, answer);
            } catch (RuntimeException bug) { // The client still gets its response.
                log.error("{}: failed to create the audit event for a {} request", context.clientAddress(), key, bug);
            }
        }
    }

    void extractEvents(RequestContext context, ApiKeys key, ApiMessage request, ApiMessage answer) {
        Entry entry = entries.get(key);
        if (entry != null) {
            entry.extractor().extract(request, answer, new RequestAuditRecorder(auditLog, context));
        }
    }

    @Override
    public void onAuthentication(AuditedCaller who, String mechanism, String complaint) {
        auditLog.recordAuthentication(who, mechanism, complaint);
    }
}
