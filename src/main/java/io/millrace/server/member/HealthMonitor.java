package io.millrace.server.member;

import io.millrace.cluster.health.CheckedBrokers;
import io.millrace.cluster.health.DemotionPolicy;
import io.millrace.cluster.health.DemotionPolicy.Verdict;
import io.millrace.cluster.health.DiskProbe;
import io.millrace.cluster.health.HealthReport;
import io.millrace.cluster.health.HealthReport.Disk;
import io.millrace.cluster.health.PeerReports;
import io.millrace.cluster.health.Probation;
import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.common.Clock;
import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.FailureDetectionConfig;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.broker.Membership;
import io.millrace.metadata.controller.BrokerDecisions;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.runtime.ControllerVerticle;
import io.millrace.metadata.runtime.MetadataCommands;
import io.millrace.partition.HostedPartitions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges health reports with the other brokers, finds those that are unreachable, demotes one that delays writes, and ends this broker's own demotion.
 * Every broker does this, because the faulty one can be the controller.
 *
 * <p>Owned by the context that runs {@link #start}, which must never wait for a disk.
 */
public final class HealthMonitor {
    private final int nodeId;
    private final FailureDetectionConfig config;
    private final Clock clock;
    private final Membership membership;
    private final LinkStatus links;
    private final ControllerVerticle metadata;
    private final PeerCalls calls;
    private final Storage storage;
    private final StaleLeaderGuard guard;
    private final BrokerDecisions decisions;
    private final PeerReports peers;
    private final DemotionPolicy policy;
    private final Probation probation = new Probation();
    private HealthReport own;
    private boolean committing;
    private volatile boolean stopped;

    /** The change that the latest reports call for. A command reads it when its turn comes, so it is never outdated. */
    private volatile MetadataCommands.@Nullable Command<Boolean> due;

    /**
     * The local partitions and disks.
     *
     * @param delayMs supplies how long partitions have currently been held up, possibly by a disk
     */
    public record Storage(HostedPartitions partitions, LongSupplier delayMs, List<DiskProbe> disks) {}

    public HealthMonitor(
            BrokerConfig startup,
            Clock clock,
            LinkStatus links,
            ControllerVerticle metadata,
            PeerCalls calls,
            Storage storage,
            StaleLeaderGuard guard) {
        this.nodeId = startup.nodeId();
        this.config = startup.cluster().failureDetection();
        this.clock = clock;
        this.membership = links.connected();
        this.links = links;
        this.metadata = metadata;
        this.calls = calls;
        this.storage = storage;
        this.guard = guard;
        this.decisions = new BrokerDecisions(startup);
        this.peers = new PeerReports(nodeId);
        WaitingWrites writes = new WaitingWrites(storage.partitions(), metadata);
        this.policy = new DemotionPolicy(
                nodeId, peer -> writes.waitFor(peer) || links.unfetchable().contains(peer));
        this.own = report(Optional.empty());
    }

    /** Completes when this broker answers checks. */
    public Future<Void> start(Vertx vertx) {
        scheduleTick(vertx);
        return calls.serve(HealthReport.EXCHANGE, request -> Future.succeededFuture(answer(request)));
    }

    /** Any thread. */
    public void stop() {
        stopped = true;
    }

    /** A periodic timer would run all missed ticks at once after a process pause. */
    private void scheduleTick(Vertx vertx) {
        vertx.setTimer(PeerReports.TICK_MS, ignored -> {
            if (!stopped) {
                scheduleTick(vertx);
                tick();
            }
        });
    }

    private void tick() {
        ClusterImage image = metadata.newestImage();
        CheckedBrokers checked = CheckedBrokers.of(nodeId, image.brokers().values(), membership.members());
        peers.tick(checked.active(), checked.fenced(), links.unfetchable());
        links.update(peers);
        boolean demoted = image.isDemoted(nodeId);
        own = report(measureDisks(demoted));
        guard.onReport(own);
        peers.startChecks(own.disk().isPresent() || guard.get().isPresent()).forEach(this::check);

        Optional<Verdict> verdict = judge(image);
        guard.tick(image.isDemotedAsLeader(nodeId) || expectsDemotion(image));
        if (probation.tick(demoted, own, peers.fresh())) {
            commit(state -> BrokerDecisions.reinstate(state, nodeId));
        } else if (verdict.isPresent()) {
            commit(state -> decisions.demote(
                    state,
                    verdict.get().nodeId(),
                    verdict.get().demotion(),
                    verdict.get().unreached()));
        } else {
            due = null;
        }
    }

    /** Returns the slowest disk. A cluster without delays measures none. */
    private Optional<Disk> measureDisks(boolean demoted) {
        boolean wanted = demoted
                || peers.anyDiskIsSlow()
                || (config.demotionEnabled() && storage.delayMs().getAsLong() >= config.slowFsyncMs());
        List<Disk> measured = new ArrayList<>();
        storage.disks().forEach(probe -> probe.tick(wanted).ifPresent(measured::add));
        return measured.stream().max(Comparator.comparingLong(Disk::fsyncMs));
    }

    private HealthReport report(Optional<Disk> disk) {
        ClusterImage image = metadata.newestImage();
        int demotedLeader = image.demotedBroker()
                .filter(BrokerRegistration::demotedAsLeader)
                .map(BrokerRegistration::nodeId)
                .orElse(HealthReport.NO_BROKER);
        return new HealthReport(nodeId, image.version(), demotedLeader, disk, peers.silentMs());
    }

    private void check(int peer) {
        long sentNanos = clock.nowNanos();
        calls.call(peer, HealthReport.EXCHANGE, own, links.timeoutMs()).onSuccess(outcome -> {
            if (outcome instanceof Outcome.Done<HealthReport> response) {
                peers.onResponse(response.value());
                guard.onResponse(response.value(), sentNanos);
            }
        });
    }

    private Outcome<HealthReport> answer(HealthReport request) {
        if (!membership.members().containsKey(request.nodeId())) {
            return Outcome.refused(
                    OperationError.Reason.NODE_NOT_AVAILABLE,
                    "Broker " + request.nodeId() + " is not a member of the cluster.");
        }
        peers.onRequest(request);
        guard.onReport(request);
        return Outcome.done(report(own.disk()));
    }

    /** A fenced broker passes no verdict, because it would blame an active one for its own broken link. */
    private Optional<Verdict> judge(ClusterImage image) {
        BrokerRegistration self = image.brokers().get(nodeId);
        if (!config.demotionEnabled()) {
            return Optional.empty();
        }
        long backoffFactor = links.timeoutMs() / config.failureTimeoutMs();
        return policy
                .tick(
                        own,
                        peers.fresh(),
                        image.voters(),
                        () -> List.copyOf(membership.members().keySet()),
                        config.demotionTimeoutMs() * backoffFactor)
                .stream()
                .filter(verdict -> self != null && self.active())
                .filter(verdict -> BrokerDecisions.canDemote(image, verdict.nodeId(), verdict.demotion()))
                .findFirst();
    }

    private boolean expectsDemotion(ClusterImage image) {
        return policy.expectedOwnDemotion(config.demotionTimeoutMs())
                .filter(demotion -> BrokerDecisions.canDemote(image, nodeId, demotion))
                .isPresent();
    }

    /** A commit that fails is repeated at the next tick, if it is still due. */
    private void commit(MetadataCommands.Command<Boolean> command) {
        due = command;
        if (!committing) {
            committing = true;
            metadata.submit(state -> {
                        MetadataCommands.Command<Boolean> latest = due;
                        return latest == null ? new Decision<>(List.of(), false) : latest.decide(state);
                    })
                    .onComplete(ended -> committing = false);
        }
    }
}
