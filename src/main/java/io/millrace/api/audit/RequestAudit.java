package io.millrace.api.audit;

import io.millrace.api.AccessRefused;
import io.millrace.api.ApiWatch;
import io.millrace.api.RequestContext;
import io.millrace.audit.AuditKind;
import io.millrace.audit.AuditTrail;
import io.millrace.audit.AuditedCaller;
import io.millrace.cluster.ClusterView;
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
public final class RequestAudit implements ApiWatch {
    private static final Logger log = LoggerFactory.getLogger(RequestAudit.class);

    private final AuditTrail trail;
    private final boolean canRefuse;
    private final Map<ApiKeys, Entry> entries = new EnumMap<>(ApiKeys.class);

    /**
     * The audit settings of one API.
     *
     * @param isChange whether every request changes more than records and members' committed offsets
     * @param isRead whether its requests must be inspected
     */
    private record Entry(boolean isChange, boolean isRead, Reading<ApiMessage, ApiMessage> reading) {}

    /**
     * Creates the auditor for one broker.
     *
     * @param canRefuse whether authorization is enabled; if not, responses are not checked for denials
     */
    public RequestAudit(AuditTrail trail, ClusterView cluster, boolean canRefuse) {
        this.trail = trail;
        this.canRefuse = canRefuse;
        TopicReadings.addTo(this);
        ClusterReadings.addTo(this);
        AccessReadings.addTo(this);
        GroupReadings.addTo(this);
        LookReadings.addTo(this);
        new DataReadings(cluster).addTo(this);
    }

    <Q extends ApiMessage, R extends ApiMessage> void add(ApiKeys key, AuditKind kind, Reading<Q, R> reading) {
        add(key, Set.of(kind), reading);
    }

    /** Registers an API whose requests can fall into several categories. */
    <Q extends ApiMessage, R extends ApiMessage> void add(ApiKeys key, Set<AuditKind> kinds, Reading<Q, R> reading) {
        boolean isRead = canRefuse || kinds.stream().anyMatch(trail::keeps);
        entries.put(key, new Entry(kinds.stream().allMatch(AuditKind::isChange), isRead, erase(reading)));
    }

    // Safe as long as each key is registered with an extractor of its own message types, as for handlers.
    @SuppressWarnings("unchecked")
    private static Reading<ApiMessage, ApiMessage> erase(Reading<? extends ApiMessage, ? extends ApiMessage> reading) {
        return (Reading<ApiMessage, ApiMessage>) reading;
    }

    /** Returns whether an extractor is registered for an API. */
    public boolean knows(ApiKeys key) {
        return entries.containsKey(key);
    }

    @Override
    public Optional<AccessRefused> obstacle(ApiKeys key) {
        Entry entry = entries.get(key);
        return entry == null || !entry.isChange()
                ? Optional.empty()
                : trail.obstacle().map(reason -> new AccessRefused(Errors.POLICY_VIOLATION, reason));
    }

    @Override
    public void answered(RequestContext context, ApiKeys key, ApiMessage request, ApiMessage answer) {
        Entry entry = entries.get(key);
        if (entry != null && entry.isRead()) {
            try {
                read(context, key, request, answer);
            } catch (RuntimeException bug) { // The client still gets its response.
                log.error("{}: failed to create the audit event for a {} request", context.clientAddress(), key, bug);
            }
        }
    }

    void read(RequestContext context, ApiKeys key, ApiMessage request, ApiMessage answer) {
        Entry entry = entries.get(key);
        if (entry != null) {
            entry.reading().read(request, answer, new Notes(trail, context));
        }
    }

    @Override
    public void login(AuditedCaller who, String mechanism, String complaint) {
        trail.noteLogin(who, mechanism, complaint);
    }
}
