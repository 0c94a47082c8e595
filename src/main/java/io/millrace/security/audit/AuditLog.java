package io.millrace.security.audit;

import io.millrace.security.audit.AuditAggregator.Repeated;
import io.millrace.security.audit.AuditEvent.Span;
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
 * its components are. An action already recorded within the last minute costs one map lookup.
 */
public final class AuditLog implements MetricsSource {
    /** The instance for a broker with auditing disabled. */
    public static final AuditLog OFF = new AuditLog(BrokerConfig.defaults().audit(), 0, "", SystemClock.INSTANCE);

    private static final Logger log = LoggerFactory.getLogger(AuditLog.class);
    private static final long TELL_OF_LOSS_EVERY_MS = 60_000;

    private static final AuditedApi LEFT_OUT = new AuditedApi(
            AuditKind.ADMIN, Activity.OTHER, "more refusals", Operation.ALL, ResourceKind.CLUSTER, "address");

    private final AuditConfig config;
    private final Set<AuditKind> chosen;
    private final Clock clock;
    private final Optional<AuditEventQueue> toTopic;
    private final Optional<AuditEventQueue> toFile;
    private final List<AuditEventQueue> outboxes;
    private final AuditAggregator auditAggregator = new AuditAggregator();
    private final DenialRateLimiter refusals = new DenialRateLimiter();
    private final LongAdder unfolded = new LongAdder();
    private final AtomicLong sequence = new AtomicLong();
    private final String origin;

    private volatile AclAuthorizer access = AclAuthorizer.OFF;
    private long lostBefore;
    /** Monotonic times, which can have any value. */
    private long tellOfLossAtMs = Long.MIN_VALUE;

    private long tellOfRefusalsAtMs = Long.MIN_VALUE;

    /**
     * Creates an audit log.
     *
     * @param version the Millrace version
     */
    public AuditLog(AuditConfig config, int nodeId, String version, Clock clock) {
        this.config = config;
        this.clock = clock;
        this.chosen = Stream.of(AuditKind.values())
                .filter(kind -> config.events().contains(kind.word()))
                .collect(Collectors.toUnmodifiableSet());
        this.origin = nodeId + "-" + Long.toHexString(clock.nowMs()) + "-";
        this.toTopic = config.toTopic() ? Optional.of(outbox("the audit topic", nodeId, version)) : Optional.empty();
        this.toFile = config.file().map(file -> outbox(file.toString(), nodeId, version));
        this.outboxes = Stream.concat(toTopic.stream(), toFile.stream()).toList();
    }

    private static AuditEventQueue outbox(String place, int nodeId, String version) {
        return new AuditEventQueue(place, new OcsfJson(nodeId, version)::write);
    }

    /** Returns whether auditing is enabled. */
    public boolean isOn() {
        return !outboxes.isEmpty();
    }

    /** Returns the event queue for the internal topic, or empty if that sink is disabled. */
    public Optional<AuditEventQueue> toTopic() {
        return toTopic;
    }

    /** Returns the event queue for the file, or empty if that sink is disabled. */
    public Optional<AuditEventQueue> toFile() {
        return toFile;
    }

    /** Sets the authorizer whose ACLs are cited in events. */
    public void ruledBy(AclAuthorizer control) {
        access = control;
    }

    /** Returns whether allowed actions of this category are logged. */
    public boolean keeps(AuditKind kind) {
        return isOn() && chosen.contains(kind);
    }

    /** Returns an error message if changes must wait until their events can be stored, otherwise empty. */
    public Optional<String> obstacle() {
        if (!config.required()) {
            return Optional.empty();
        }
        return outboxes.stream()
                .flatMap(auditEventQueue -> auditEventQueue.complaint().stream())
                .findFirst()
                .map(complaint ->
                        complaint + " Changes are rejected until it is writable again (audit.required=true).");
    }

    /** Records an action. {@code requestId} may be empty. */
    public void note(AuditedCaller who, AuditAction auditAction, String requestId) {
        boolean refused = auditAction.ending().isRefusal();
        if (!isOn()
                || (!refused
                        && (!chosen.contains(auditAction.api().kind())
                                || config.excluded().contains(who.caller().principal())))) {
            return;
        }
        long nowMs = clock.monotonicMs();
        long timeMs = clock.nowMs();
        Repeated repeated = new Repeated(who, auditAction);
        if (auditAggregator.counts(repeated, timeMs)) {
            return;
        }
        if (refused && !refusals.admits(who.caller().host(), nowMs, timeMs)) {
            return;
        }
        if (!refused && auditAction.api().kind().isPlentiful() && auditAggregator.isFull()) {
            unfolded.increment();
        } else if (auditAggregator.begins(repeated, nowMs, timeMs)) {
            keep(who, auditAction, requestId, Span.once(timeMs));
        }
    }

    /**
     * Records the outcome of an authentication attempt.
     *
     * @param who the caller, with the name that it claimed
     * @param mechanism the authentication mechanism
     * @param complaint the failure reason, without any client input; empty on success
     */
    public void noteLogin(AuditedCaller who, String mechanism, String complaint) {
        AuditOutcome auditOutcome =
                complaint.isEmpty() ? AuditOutcome.DONE : AuditOutcome.refused("AUTHENTICATION_FAILED");
        note(who, new AuditAction(ofLogin(Activity.LOGGED_ON, mechanism), "", complaint, auditOutcome), "");
    }

    /** Records a logout. */
    public void noteLogout(AuditedCaller who) {
        note(who, new AuditAction(ofLogin(Activity.LOGGED_OFF, "SESSION"), "", AuditOutcome.DONE), "");
    }

    private static AuditedApi ofLogin(Activity activity, String mechanism) {
        return new AuditedApi(AuditKind.AUTHENTICATE, activity, mechanism, Operation.ALL, ResourceKind.CLUSTER, "user");
    }

    private void keep(AuditedCaller who, AuditAction auditAction, String requestId, Span span) {
        AuditEvent event = new AuditEvent(
                origin + sequence.incrementAndGet(),
                who,
                auditAction,
                requestId,
                basis(who.caller(), auditAction),
                span);
        outboxes.forEach(auditEventQueue -> auditEventQueue.put(event));
    }

    private String basis(Caller caller, AuditAction auditAction) {
        AuditedApi api = auditAction.api();
        return api.right() == Operation.ALL
                ? ""
                : access.explain(caller, api.right(), api.on(), api.resource(auditAction.name()))
                        .map(AuditLog::words)
                        .orElse("");
    }

    private static String words(AuthorizationDecision authorizationDecision) {
        return switch (authorizationDecision.reason()) {
            case SUPER_USER -> "super.users";
            case RULE -> authorizationDecision.rules().get(0).toString();
            case NO_RULES -> "no ACL found for the resource";
            case NO_MATCH -> "no matching ALLOW ACL";
        };
    }

    /** Emits the aggregated events that are due. Must be called every second, never concurrently. */
    public void tick() {
        long nowMs = clock.monotonicMs();
        auditAggregator.due(nowMs).forEach(this::keep);
        if (nowMs >= tellOfRefusalsAtMs) {
            refusals.due(nowMs).forEach(this::keep);
            tellOfRefusalsAtMs = nowMs + AuditAggregator.WINDOW_MS;
        }
        tellOfLoss();
    }

    /** Emits all pending aggregates at broker shutdown. */
    public void end() {
        auditAggregator.due(Long.MAX_VALUE).forEach(this::keep);
        refusals.due(Long.MAX_VALUE).forEach(this::keep);
    }

    private void keep(AuditAggregator.Sum sum) {
        keep(sum.of().who(), sum.of().deed(), "", sum.span());
    }

    private void keep(DenialRateLimiter.LeftOut leftOut) {
        Caller caller = new Caller("Address:" + leftOut.address(), leftOut.address());
        AuditAction auditAction = new AuditAction(LEFT_OUT, leftOut.address(), AuditOutcome.refused("LEFT_OUT"));
        keep(new AuditedCaller(caller, "", false, ""), auditAction, "", leftOut.span());
    }

    private void tellOfLoss() {
        long lost = lostCount();
        if (lost > lostBefore && clock.monotonicMs() >= tellOfLossAtMs) {
            log.error(
                    "The audit log has dropped {} events since the last report, because its buffer was full",
                    lost - lostBefore);
            lostBefore = lost;
            tellOfLossAtMs = clock.monotonicMs() + TELL_OF_LOSS_EVERY_MS;
        }
    }

    private long lostCount() {
        return unfolded.sum()
                + outboxes.stream().mapToLong(AuditEventQueue::lostCount).sum();
    }

    @Override
    public void addTo(Exposition out) {
        if (!isOn()) {
            return;
        }
        out.counter("millrace_audit_events_total", "Number of audit events written");
        toTopic.ifPresent(auditEventQueue -> out.sample(auditEventQueue.writtenCount(), "to", "topic"));
        toFile.ifPresent(auditEventQueue -> out.sample(auditEventQueue.writtenCount(), "to", "file"));
        out.counter("millrace_audit_lost_total", "Number of audit events dropped because the buffer was full")
                .sample(lostCount());
        out.gauge("millrace_audit_waiting", "Number of audit events waiting to be written");
        toTopic.ifPresent(auditEventQueue -> out.sample(auditEventQueue.waiting(), "to", "topic"));
        toFile.ifPresent(auditEventQueue -> out.sample(auditEventQueue.waiting(), "to", "file"));
    }
}
