package io.millrace.security.audit;

import io.millrace.common.Clock;
import io.millrace.common.SystemClock;
import io.millrace.common.config.AuditConfig;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.MetricsSource;
import io.millrace.security.access.AclAuthorizer;
import io.millrace.security.access.AuthorizationDecision;
import io.millrace.security.access.Caller;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.audit.AuditEvent.Occurrences;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The entry point of the audit log: receives all auditable actions and decides which become events. Thread-safe because
 * its components are. A routine action already recorded within the last minute costs one map lookup.
 */
public final class AuditLog implements MetricsSource {
    /** The instance for a broker with auditing disabled. */
    public static final AuditLog DISABLED = new AuditLog(BrokerConfig.defaults().audit(), 0, "", SystemClock.INSTANCE);

    private static final Logger log = LoggerFactory.getLogger(AuditLog.class);
    private static final long LOSS_LOG_INTERVAL_MS = 60_000;

    private static final AuditedApi SUPPRESSED = new AuditedApi(
            AuditKind.ADMIN, Activity.OTHER, "more refusals", Operation.ALL, ResourceKind.CLUSTER, "address");

    private final AuditConfig config;
    private final Set<AuditKind> enabledKinds;
    private final Clock clock;
    private final Optional<AuditEventQueue> topicQueue;
    private final Optional<AuditEventQueue> fileQueue;
    private final List<AuditEventQueue> queues;
    private final AuditAggregator auditAggregator = new AuditAggregator();
    private final DenialRateLimiter denialLimiter = new DenialRateLimiter();
    private final LongAdder unaggregated = new LongAdder();
    private final AtomicLong sequence = new AtomicLong();
    private final String origin;

    private volatile AclAuthorizer access = AclAuthorizer.DISABLED;
    private long lostBefore;
    /** Monotonic times, which can have any value. */
    private long nextLossLogMs = Long.MIN_VALUE;

    private long nextDenialReportMs = Long.MIN_VALUE;

    /**
     * Creates an audit log.
     *
     * @param version the Millrace version
     */
    public AuditLog(AuditConfig config, int nodeId, String version, Clock clock) {
        this.config = config;
        this.clock = clock;
        this.enabledKinds = Stream.of(AuditKind.values())
                .filter(kind -> config.events().contains(kind.configName()))
                .collect(Collectors.toUnmodifiableSet());
        this.origin = nodeId + "-" + Long.toHexString(clock.nowMs()) + "-";
        this.topicQueue =
                config.toTopic() ? Optional.of(newQueue("the audit topic", nodeId, version)) : Optional.empty();
        this.fileQueue = config.file().map(file -> newQueue(file.toString(), nodeId, version));
        this.queues = Stream.concat(topicQueue.stream(), fileQueue.stream()).toList();
    }

    private static AuditEventQueue newQueue(String place, int nodeId, String version) {
        return new AuditEventQueue(place, new OcsfJson(nodeId, version)::write);
    }

    /** Returns whether auditing is enabled. */
    public boolean isEnabled() {
        return !queues.isEmpty();
    }

    /** Returns the event queue for the internal topic, or empty if that sink is disabled. */
    public Optional<AuditEventQueue> topicQueue() {
        return topicQueue;
    }

    /** Returns the event queue for the file, or empty if that sink is disabled. */
    public Optional<AuditEventQueue> fileQueue() {
        return fileQueue;
    }

    /** Sets the authorizer whose ACLs are cited in events. */
    public void setAuthorizer(AclAuthorizer control) {
        access = control;
    }

    /** Returns whether allowed actions of this category are logged. */
    public boolean isAudited(AuditKind kind) {
        return isEnabled() && enabledKinds.contains(kind);
    }

    /** Returns an error message if changes must wait until their events can be stored, otherwise empty. */
    public Optional<String> blockingError() {
        if (!config.required()) {
            return Optional.empty();
        }
        return queues.stream()
                .flatMap(auditEventQueue -> auditEventQueue.error().stream())
                .findFirst()
                .map(complaint ->
                        complaint + " Changes are rejected until it is writable again (audit.required=true).");
    }

    /**
     * Records an action. Each successful change is an event of its own, because an aggregate would hide the order of a grant, a
     * revocation and the same grant again. {@code requestId} may be empty.
     */
    public void record(AuditedCaller who, AuditAction auditAction, String requestId) {
        record(
                who,
                auditAction,
                requestId,
                !auditAction.api().kind().isChange() || !auditAction.outcome().equals(AuditOutcome.SUCCESS));
    }

    /** Records an action that clients repeat routinely, and aggregates it even if it is a change. */
    public void recordRoutine(AuditedCaller who, AuditAction auditAction, String requestId) {
        record(who, auditAction, requestId, true);
    }

    private void record(AuditedCaller who, AuditAction auditAction, String requestId, boolean aggregates) {
        boolean refused = auditAction.outcome().isDenied();
        if (!isEnabled()
                || (!refused
                        && (!enabledKinds.contains(auditAction.api().kind())
                                || config.excluded().contains(who.caller().principal())))) {
            return;
        }
        long nowMs = clock.monotonicMs();
        long timeMs = clock.nowMs();
        if (!aggregates) {
            emit(who, auditAction, requestId, Occurrences.once(timeMs));
            return;
        }
        AuditAggregator.Key repeated = new AuditAggregator.Key(who, auditAction);
        if (auditAggregator.tryAggregate(repeated, timeMs)) {
            return;
        }
        if (refused && !denialLimiter.tryAcquire(who.caller().host(), nowMs, timeMs)) {
            return;
        }
        if (!refused && auditAction.api().kind().isHighVolume() && auditAggregator.isFull()) {
            unaggregated.increment();
        } else if (auditAggregator.tryOpenWindow(repeated, nowMs, timeMs)) {
            emit(who, auditAction, requestId, Occurrences.once(timeMs));
        }
    }

    /**
     * Records the outcome of an authentication attempt.
     *
     * @param who the caller, with the name that it claimed
     * @param mechanism the authentication mechanism
     * @param complaint the failure reason, without any client input; empty on success
     */
    public void recordAuthentication(AuditedCaller who, String mechanism, String complaint) {
        AuditOutcome auditOutcome =
                complaint.isEmpty() ? AuditOutcome.SUCCESS : AuditOutcome.denied("AUTHENTICATION_FAILED");
        record(who, new AuditAction(authenticationApi(Activity.LOGGED_ON, mechanism), "", complaint, auditOutcome), "");
    }

    /** Records a logout. */
    public void recordLogout(AuditedCaller who) {
        record(who, new AuditAction(authenticationApi(Activity.LOGGED_OFF, "SESSION"), "", AuditOutcome.SUCCESS), "");
    }

    private static AuditedApi authenticationApi(Activity activity, String mechanism) {
        return new AuditedApi(AuditKind.AUTHENTICATE, activity, mechanism, Operation.ALL, ResourceKind.CLUSTER, "user");
    }

    private void emit(AuditedCaller who, AuditAction auditAction, String requestId, Occurrences span) {
        AuditEvent event = new AuditEvent(
                origin + sequence.incrementAndGet(),
                who,
                auditAction,
                requestId,
                authorizationReason(who.caller(), auditAction),
                span);
        queues.forEach(auditEventQueue -> auditEventQueue.put(event));
    }

    private String authorizationReason(Caller caller, AuditAction auditAction) {
        AuditedApi api = auditAction.api();
        if (api.operation() == Operation.ALL) {
            return "";
        }
        return access.of(caller).isOutOfScope(api.operation(), api.resourceKind(), api.resource(auditAction.name()))
                ? "outside the scope of the API token"
                : access.explain(caller, api.operation(), api.resourceKind(), api.resource(auditAction.name()))
                        .map(AuditLog::describe)
                        .orElse("");
    }

    private static String describe(AuthorizationDecision authorizationDecision) {
        return switch (authorizationDecision.reason()) {
            case SUPER_USER -> "super.users";
            case RULE -> authorizationDecision.acls().get(0).toString();
            case NO_RULES -> "no ACL found for the resource";
            case NO_MATCH -> "no matching ALLOW ACL";
            case DLQ_SOURCE -> "no permission on the group or a source topic of the DLQ";
            case SCHEDULE_TARGET -> "no WRITE permission on the topic's schedule.target";
        };
    }

    /** Emits the aggregated events that are due. Must be called every second, never concurrently. */
    public void tick() {
        long nowMs = clock.monotonicMs();
        auditAggregator.drainDue(nowMs).forEach(this::emit);
        if (nowMs >= nextDenialReportMs) {
            denialLimiter.drainSuppressed(nowMs).forEach(this::emit);
            nextDenialReportMs = nowMs + AuditAggregator.WINDOW_MS;
        }
        logLostEvents();
    }

    /** Emits all pending aggregates at broker shutdown. */
    public void flushAggregates() {
        auditAggregator.drainDue(Long.MAX_VALUE).forEach(this::emit);
        denialLimiter.drainSuppressed(Long.MAX_VALUE).forEach(this::emit);
    }

    private void emit(AuditAggregator.Aggregate sum) {
        emit(sum.key().caller(), sum.key().action(), "", sum.span());
    }

    private void emit(DenialRateLimiter.Suppressed leftOut) {
        Caller caller = new Caller("Address:" + leftOut.address(), leftOut.address());
        AuditAction auditAction = new AuditAction(SUPPRESSED, leftOut.address(), AuditOutcome.denied("LEFT_OUT"));
        emit(new AuditedCaller(caller, "", false, ""), auditAction, "", leftOut.span());
    }

    private void logLostEvents() {
        long lost = lostCount();
        if (lost > lostBefore && clock.monotonicMs() >= nextLossLogMs) {
            log.error(
                    "The audit log has dropped {} events since the last report, because its buffer was full",
                    lost - lostBefore);
            lostBefore = lost;
            nextLossLogMs = clock.monotonicMs() + LOSS_LOG_INTERVAL_MS;
        }
    }

    private long lostCount() {
        return unaggregated.sum()
                + queues.stream().mapToLong(AuditEventQueue::lostCount).sum();
    }

    @Override
    public void addTo(Exposition out) {
        if (!isEnabled()) {
            return;
        }
        out.counter("millrace_audit_events_total", "Number of audit events written");
        topicQueue.ifPresent(auditEventQueue -> out.sample(auditEventQueue.writtenCount(), "to", "topic"));
        fileQueue.ifPresent(auditEventQueue -> out.sample(auditEventQueue.writtenCount(), "to", "file"));
        out.counter("millrace_audit_lost_total", "Number of audit events dropped because the buffer was full")
                .sample(lostCount());
        out.gauge("millrace_audit_waiting", "Number of audit events waiting to be written");
        topicQueue.ifPresent(auditEventQueue -> out.sample(auditEventQueue.pendingCount(), "to", "topic"));
        fileQueue.ifPresent(auditEventQueue -> out.sample(auditEventQueue.pendingCount(), "to", "file"));
    }
}
