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

/** Notes every request in the audit trail that is of a kind which is kept, or was refused. Thread-safe because it is immutable. */
public final class RequestAudit implements ApiWatch {
    private static final Logger log = LoggerFactory.getLogger(RequestAudit.class);

    private final AuditTrail trail;
    private final boolean canRefuse;
    private final Map<ApiKeys, Entry> entries = new EnumMap<>(ApiKeys.class);

    /**
     * An API.
     *
     * @param isChange whether every request of it changes more than records and positions of members
     * @param isRead whether its requests have to be looked at
     */
    private record Entry(boolean isChange, boolean isRead, Reading<ApiMessage, ApiMessage> reading) {}

    /**
     * A watch over one node.
     *
     * @param canRefuse whether access is controlled; nobody looks for refusals otherwise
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

    /** Lists an API whose requests may be of one kind or another. */
    <Q extends ApiMessage, R extends ApiMessage> void add(ApiKeys key, Set<AuditKind> kinds, Reading<Q, R> reading) {
        boolean isRead = canRefuse || kinds.stream().anyMatch(trail::keeps);
        entries.put(key, new Entry(kinds.stream().allMatch(AuditKind::isChange), isRead, erase(reading)));
    }

    // Safe as long as each key is listed with a reading of its own message types, as for handlers.
    @SuppressWarnings("unchecked")
    private static Reading<ApiMessage, ApiMessage> erase(Reading<? extends ApiMessage, ? extends ApiMessage> reading) {
        return (Reading<ApiMessage, ApiMessage>) reading;
    }

    /** Whether somebody has said what requests of an API are about. */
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
            } catch (RuntimeException bug) { // The client gets its answer nevertheless.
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
