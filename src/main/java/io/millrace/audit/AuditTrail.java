package io.millrace.audit;

import io.millrace.audit.AuditEvent.Span;
import io.millrace.audit.Folding.Repeated;
import io.millrace.common.Clock;
import io.millrace.common.SystemClock;
import io.millrace.config.AuditConfig;
import io.millrace.config.BrokerConfig;
import io.millrace.metrics.Exposition;
import io.millrace.metrics.FigureSource;
import io.millrace.security.access.AccessControl;
import io.millrace.security.access.Caller;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.Verdict;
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
public final class AuditTrail implements FigureSource {
    /** The instance for a broker with auditing disabled. */
    public static final AuditTrail OFF = new AuditTrail(BrokerConfig.defaults().audit(), 0, "", SystemClock.INSTANCE);

    private static final Logger log = LoggerFactory.getLogger(AuditTrail.class);
    private static final long TELL_OF_LOSS_EVERY_MS = 60_000;

    private static final AuditedApi LEFT_OUT = new AuditedApi(
            AuditKind.ADMIN, Activity.OTHER, "more refusals", Operation.ALL, ResourceKind.CLUSTER, "address");

    private final AuditConfig config;
    private final Set<AuditKind> chosen;
    private final Clock clock;
    private final Optional<Outbox> toTopic;
    private final Optional<Outbox> toFile;
    private final List<Outbox> outboxes;
    private final Folding folding = new Folding();
    private final RefusalLimit refusals = new RefusalLimit();
    private final LongAdder unfolded = new LongAdder();
    private final AtomicLong sequence = new AtomicLong();
    private final String origin;

    private volatile AccessControl access = AccessControl.OFF;
    private long lostBefore;
    /** Monotonic times, which can have any value. */
    private long tellOfLossAtMs = Long.MIN_VALUE;

    private long tellOfRefusalsAtMs = Long.MIN_VALUE;

    /**
     * Creates an audit log.
     *
     * @param version the Millrace version
     */
    public AuditTrail(AuditConfig config, int nodeId, String version, Clock clock) {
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

    private static Outbox outbox(String place, int nodeId, String version) {
        return new Outbox(place, new OcsfJson(nodeId, version)::write);
    }

    /** Returns whether auditing is enabled. */
    public boolean isOn() {
        return !outboxes.isEmpty();
    }

    /** Returns the event queue for the internal topic, or empty if that sink is disabled. */
    public Optional<Outbox> toTopic() {
        return toTopic;
    }

    /** Returns the event queue for the file, or empty if that sink is disabled. */
    public Optional<Outbox> toFile() {
        return toFile;
    }

    /** Sets the authorizer whose ACLs are cited in events. */
    public void ruledBy(AccessControl control) {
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
                .flatMap(outbox -> outbox.complaint().stream())
                .findFirst()
                .map(complaint ->
                        complaint + " Changes are rejected until it is writable again (audit.required=true).");
    }

    /** Records an action. {@code requestId} may be empty. */
    public void note(AuditedCaller who, Deed deed, String requestId) {
        boolean refused = deed.ending().isRefusal();
        if (!isOn()
                || (!refused
                        && (!chosen.contains(deed.api().kind())
                                || config.excluded().contains(who.caller().principal())))) {
            return;
        }
        long nowMs = clock.monotonicMs();
        long timeMs = clock.nowMs();
        Repeated repeated = new Repeated(who, deed);
        if (folding.counts(repeated, timeMs)) {
            return;
        }
        if (refused && !refusals.admits(who.caller().host(), nowMs, timeMs)) {
            return;
        }
        if (!refused && deed.api().kind().isPlentiful() && folding.isFull()) {
            unfolded.increment();
        } else if (folding.begins(repeated, nowMs, timeMs)) {
            keep(who, deed, requestId, Span.once(timeMs));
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
        Ending ending = complaint.isEmpty() ? Ending.DONE : Ending.refused("AUTHENTICATION_FAILED");
        note(who, new Deed(ofLogin(Activity.LOGGED_ON, mechanism), "", complaint, ending), "");
    }

    /** Records a logout. */
    public void noteLogout(AuditedCaller who) {
        note(who, new Deed(ofLogin(Activity.LOGGED_OFF, "SESSION"), "", Ending.DONE), "");
    }

    private static AuditedApi ofLogin(Activity activity, String mechanism) {
        return new AuditedApi(AuditKind.AUTHENTICATE, activity, mechanism, Operation.ALL, ResourceKind.CLUSTER, "user");
    }

    private void keep(AuditedCaller who, Deed deed, String requestId, Span span) {
        AuditEvent event = new AuditEvent(
                origin + sequence.incrementAndGet(), who, deed, requestId, basis(who.caller(), deed), span);
        outboxes.forEach(outbox -> outbox.put(event));
    }

    private String basis(Caller caller, Deed deed) {
        AuditedApi api = deed.api();
        return api.right() == Operation.ALL
                ? ""
                : access.explain(caller, api.right(), api.on(), api.resource(deed.name()))
                        .map(AuditTrail::words)
                        .orElse("");
    }

    private static String words(Verdict verdict) {
        return switch (verdict.reason()) {
            case SUPER_USER -> "super.users";
            case RULE -> verdict.rules().get(0).toString();
            case NO_RULES -> "no ACL found for the resource";
            case NO_MATCH -> "no matching ALLOW ACL";
        };
    }

    /** Emits the aggregated events that are due. Must be called every second, never concurrently. */
    public void tick() {
        long nowMs = clock.monotonicMs();
        folding.due(nowMs).forEach(this::keep);
        if (nowMs >= tellOfRefusalsAtMs) {
            refusals.due(nowMs).forEach(this::keep);
            tellOfRefusalsAtMs = nowMs + Folding.WINDOW_MS;
        }
        tellOfLoss();
    }

    /** Emits all pending aggregates at broker shutdown. */
    public void end() {
        folding.due(Long.MAX_VALUE).forEach(this::keep);
        refusals.due(Long.MAX_VALUE).forEach(this::keep);
    }

    private void keep(Folding.Sum sum) {
        keep(sum.of().who(), sum.of().deed(), "", sum.span());
    }

    private void keep(RefusalLimit.LeftOut leftOut) {
        Caller caller = new Caller("Address:" + leftOut.address(), leftOut.address());
        Deed deed = new Deed(LEFT_OUT, leftOut.address(), Ending.refused("LEFT_OUT"));
        keep(new AuditedCaller(caller, "", false, ""), deed, "", leftOut.span());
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
        return unfolded.sum() + outboxes.stream().mapToLong(Outbox::lostCount).sum();
    }

    @Override
    public void addTo(Exposition out) {
        if (!isOn()) {
            return;
        }
        out.counter("millrace_audit_events_total", "Number of audit events written");
        toTopic.ifPresent(outbox -> out.sample(outbox.writtenCount(), "to", "topic"));
        toFile.ifPresent(outbox -> out.sample(outbox.writtenCount(), "to", "file"));
        out.counter("millrace_audit_lost_total", "Number of audit events dropped because the buffer was full")
                .sample(lostCount());
        out.gauge("millrace_audit_waiting", "Number of audit events waiting to be written");
        toTopic.ifPresent(outbox -> out.sample(outbox.waiting(), "to", "topic"));
        toFile.ifPresent(outbox -> out.sample(outbox.waiting(), "to", "file"));
    }
}
