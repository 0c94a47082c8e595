package io.millrace.feature.resources.runtime;

import io.millrace.common.Backoff;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.config.ClusterConfig;
import io.millrace.common.text.Amounts;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.BrokerServices;
import io.millrace.feature.resources.file.Declaration;
import io.millrace.feature.resources.file.LocalFile;
import io.millrace.feature.resources.plan.Change;
import io.millrace.feature.resources.plan.Plan;
import io.millrace.feature.resources.plan.PlanError;
import io.millrace.feature.resources.plan.PlanRequest;
import io.millrace.feature.resources.plan.Planner;
import io.millrace.feature.resources.plan.ResourceWorker;
import io.millrace.feature.resources.plan.Target;
import io.millrace.feature.resources.yaml.InvalidFileException;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.alert.AlertSource;
import io.millrace.http.alert.LocalAlert;
import io.millrace.security.access.Access;
import io.millrace.security.access.Caller;
import io.millrace.security.audit.AuditedCaller;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the file of the {@code apply} config when a broker starts. Every broker may do so at the same time, because
 * each commit is evaluated against the latest metadata. Nothing here stops the broker: what cannot be applied is logged
 * and retried. A resource that has matched the file once is left alone until the next start. The file may be
 * out of date, so a change that needs confirmation is only reported.
 *
 * <p>Confined to the {@link ResourceWorker}, except for the volatile alerts.
 */
public final class StartupApply implements AlertSource {
    private static final Logger log = LoggerFactory.getLogger(StartupApply.class);
    private static final String API = "start --apply";
    private static final Backoff BACKOFF = new Backoff(250, 60_000);
    private static final long MAX_BACKOFF_WHILE_WAITING_MS = 5_000;
    private static final long PROGRESS_INTERVAL_MS = 5_000;
    private static final int MAX_LOGGED = 100;
    private static final Set<Reason> PERMANENT = Set.of(
            Reason.INVALID_REQUEST,
            Reason.INVALID_CONFIG,
            Reason.INVALID_TOPIC,
            Reason.INVALID_PARTITIONS,
            Reason.POLICY_VIOLATION,
            Reason.UNSUPPORTED_VERSION);

    private final BrokerContext broker;
    private final BrokerServices services;
    private final ResourceWorker worker;
    private final Planner planner;
    private final Applier applier;
    private final String file;
    private final AuditedCaller self;

    private Declaration declaration;
    private Predicate<Target> pending = target -> true;
    private Set<String> logged = Set.of();
    private List<String> readErrors = List.of();
    private int applied;
    private boolean isDataDisposable;
    private long backoffMs = BACKOFF.initialMs();
    private volatile List<LocalAlert> alerts = List.of();

    public StartupApply(
            BrokerContext broker,
            BrokerServices services,
            ResourceWorker worker,
            Planner planner,
            String file,
            Declaration declaration) {
        this.broker = broker;
        this.services = services;
        this.worker = worker;
        this.planner = planner;
        this.applier = new Applier(services, worker);
        this.file = file;
        this.declaration = declaration;
        this.self = new AuditedCaller(new Caller("Node:" + broker.nodeId(), "127.0.0.1"), "", false, "");
    }

    /** Makes an attempt, and schedules the next one if anything remains. The future never fails. */
    public Future<Void> attempt() {
        return attempt(this::applyPending);
    }

    private Future<Void> attempt(Supplier<Optional<Long>> work) {
        return worker.run(work)
                .otherwise(this::afterFailure)
                .onSuccess(retryMs -> retryMs.filter(delay -> !worker.isStopped())
                        .ifPresent(delay -> broker.vertx().setTimer(delay, _ -> attempt(this::retry))))
                .mapEmpty();
    }

    /** Applies the whole file once more after a reset of the cluster, and returns whether the cluster then matches it. */
    public Future<Boolean> applyAgain() {
        return worker.run(() -> {
            pending = target -> true;
            applied = 0;
            isDataDisposable = true;
            logged = Set.of();
            return applyPending().isEmpty();
        });
    }

    /** The file, or a secret that it refers to, may have been corrected since the last attempt. */
    private Optional<Long> retry() {
        try {
            declaration = LocalFile.read(Path.of(file), System.getenv()).declaration();
            readErrors = List.of();
        } catch (InvalidFileException invalid) {
            List<String> errors = invalid.messages(file);
            if (!errors.equals(readErrors)) {
                log.warn("Retrying with the last valid version of {}: {}", file, String.join(" ", errors));
            }
            readErrors = errors;
        }
        return applyPending();
    }

    private Optional<Long> afterFailure(Throwable failure) {
        if (!(failure instanceof RequestRejectedException)) {
            log.error("Failed to apply {}. Retrying in a minute.", file, failure);
            return Optional.of(BACKOFF.maxMs());
        }
        if (!worker.isStopped()) {
            log.info("Cannot apply {} yet: {}", file, failure.getMessage());
        }
        return Optional.of(MAX_BACKOFF_WHILE_WAITING_MS);
    }

    /** Returns the delay until the next attempt; empty if the cluster matches the file. */
    private Optional<Long> applyPending() {
        Plan plan = plan();
        List<PlanError> failures = List.of();
        int before = Integer.MAX_VALUE;
        while (!plan.changes().isEmpty() && plan.changes().size() < before) {
            before = plan.changes().size();
            failures = apply(plan.changes());
            plan = plan();
        }
        Set<Target> remaining = new HashSet<>();
        plan.changes().forEach(change -> remaining.add(change.target()));
        plan.errors().forEach(error -> remaining.add(error.target()));
        pending = remaining::contains;
        List<PlanError> errors = Stream.concat(
                        plan.errors().stream(), failures.stream().filter(error -> remaining.contains(error.target())))
                .toList();
        report(errors, plan.notices());
        if (plan.isEmpty()) {
            log.info("Applied {}: {}", file, Amounts.count(applied, "change"));
            return Optional.empty();
        }
        backoffMs = BACKOFF.nextMs(backoffMs);
        boolean canChangeSoon = errors.isEmpty() || errors.stream().anyMatch(this::isTemporary);
        return Optional.of(canChangeSoon ? Math.min(backoffMs, MAX_BACKOFF_WHILE_WAITING_MS) : backoffMs);
    }

    private Plan plan() {
        Plan plan = planner.plan(new PlanRequest(
                declaration, false, isDataDisposable, self.caller(), Access.ALLOW_ALL, pending, worker::isStopped));
        return isDataDisposable ? plan : plan.unconfirmed();
    }

    private List<PlanError> apply(List<Change> changes) {
        List<PlanError> errors = new ArrayList<>();
        int next = 0;
        while (next < changes.size()) {
            long pauseAtMs = broker.clock().monotonicMs() + PROGRESS_INTERVAL_MS;
            Applier.Result result = applier.apply(
                    changes.subList(next, changes.size()),
                    self,
                    API,
                    () -> broker.clock().monotonicMs() >= pauseAtMs);
            result.done().forEach(this::logChange);
            errors.addAll(result.errors());
            next = result.finished()
                    ? changes.size()
                    : next + result.done().size() + result.errors().size();
            if (!result.finished()) {
                log.info("Applying {}: {} of {} changes", file, next, changes.size());
            }
        }
        return errors;
    }

    private void logChange(Change change) {
        applied++;
        if (!change.warnings().isEmpty()) {
            log.warn("{}:{}: {}. {}", file, change.line(), change.text(), String.join(" ", change.warnings()));
        } else if (applied <= MAX_LOGGED) {
            log.info("{}:{}: {}", file, change.line(), change.text());
        }
    }

    /** Waiting for brokers is pointless once all that the cluster is configured with have registered. */
    private boolean isTemporary(PlanError error) {
        if (error.error().reason() != Reason.INVALID_REPLICATION_FACTOR) {
            return !PERMANENT.contains(error.error().reason());
        }
        ClusterConfig cluster = broker.config().cluster();
        return !cluster.isStandalone() && services.cluster().image().brokers().size() < cluster.expectedClusterSize();
    }

    /** Logs each message once. While the cluster is incomplete, an error may only follow from a topic that waits. */
    private void report(List<PlanError> errors, List<String> notices) {
        Set<String> now = new HashSet<>(notices);
        notices.stream().filter(notice -> !logged.contains(notice)).forEach(notice -> log.warn("{}: {}", file, notice));
        boolean isWaiting = errors.stream().anyMatch(this::isTemporary);
        for (PlanError error : errors.subList(0, Math.min(MAX_LOGGED, errors.size()))) {
            String message = (isWaiting ? "Waiting to apply " : "Cannot apply ") + error.in(file);
            if (now.add(message) && !logged.contains(message)) {
                if (isWaiting) {
                    log.info("{}", message);
                } else {
                    log.error("{}", message);
                }
            }
        }
        logged = now;
        alerts = errors.isEmpty()
                ? List.of()
                : List.of(LocalAlert.warning(
                        "resources_not_applied",
                        "Broker %s could not apply %s of its resource file, the first on line %s. See the broker's log."
                                .formatted(
                                        broker.nodeId(),
                                        Amounts.count(errors.size(), "change"),
                                        errors.get(0).line()),
                        "file",
                        file));
    }

    @Override
    public List<LocalAlert> current() {
        return alerts;
    }
}
