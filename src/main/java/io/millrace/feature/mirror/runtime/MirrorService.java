package io.millrace.feature.mirror.runtime;

import static io.millrace.common.concurrent.UseCases.await;
import static io.millrace.common.concurrent.UseCases.rejectIf;
import static io.millrace.common.concurrent.UseCases.require;

import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.common.concurrent.UseCases;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.coordinator.group.service.LogViews;
import io.millrace.coordinator.group.service.ShareStartOffsets;
import io.millrace.coordinator.group.service.ShareStateCopy;
import io.millrace.feature.mirror.compare.Report;
import io.millrace.feature.mirror.controller.MirrorDecisions;
import io.millrace.feature.mirror.runtime.OpenLinks.OpenLink;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.controller.Controller;
import io.millrace.metadata.controller.security.AclDecisions;
import io.millrace.metadata.controller.security.QuotaDecisions;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.metadata.mirror.MirrorLink;
import io.millrace.metadata.runtime.MetadataCommands;
import io.millrace.metadata.runtime.RequestScope;
import io.millrace.metadata.service.DryRunMetadata;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.transaction.TransactionMarkers;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * This broker's part in mirroring topics from other clusters: periodic tasks and admin operations. Futures complete on
 * the caller's context.
 *
 * <p>The periodic tasks are confined to one context; the rest is stateless and thread-safe.
 */
public final class MirrorService {

    private static final long INTERVAL_MS = 5_000;

    private final Vertx vertx;
    private final Context context;
    private final int nodeId;
    private final ClusterView cluster;
    private final MetadataCommands metadata;
    private final MirrorDecisions decisions;
    private final RandomGenerator random;
    private final OpenLinks open;
    private final LinkPlans plans;
    private final Promotion promotion;
    private final MirrorTopicReconciler topics;
    private final LinkSyncTasks rounds;
    private final MirrorVerifier verifier;
    private final ReversePreparation reversal;
    private final OpenTransactions transactions;
    private final Supplier<Future<?>> positionsTopic;
    private final CoalescingRunner ownRounds = new CoalescingRunner();
    /**
     * The service's dependencies. Immutable.
     *
     * @param offsetsTopic creates the offsets topic if it does not exist
     */
    public record Dependencies(
            Vertx vertx,
            int nodeId,
            ClusterView cluster,
            MetadataCommands metadata,
            MirrorDecisions decisions,
            RandomGenerator random,
            HostedPartitions directory,
            GroupService groups,
            ShareStartOffsets shares,
            Optional<ShareStateCopy.Factory> shareStates,
            LogViews logs,
            TransactionMarkers markers,
            Supplier<Future<?>> offsetsTopic,
            Clock clock) {}

    public MirrorService(Dependencies ports, OpenLinks open) {
        this.vertx = ports.vertx();
        this.context = vertx.getOrCreateContext();
        this.nodeId = ports.nodeId();
        this.cluster = ports.cluster();
        this.metadata = ports.metadata();
        this.decisions = ports.decisions();
        this.random = ports.random();
        this.open = open;
        this.positionsTopic = ports.offsetsTopic();
        this.plans = new LinkPlans(open, cluster, metadata, decisions, random, ports.logs());
        this.topics = new MirrorTopicReconciler(metadata, decisions, Controller.MAX_PARTITIONS_PER_COMMAND);
        LedPartitions led = new LedPartitions(context, nodeId, ports.directory());
        LocalGroups groups = new LocalGroups(nodeId, cluster, ports.groups(), ports.shares(), ports.shareStates());
        this.rounds = new LinkSyncTasks(ports, open, topics, led, groups);
        this.verifier = new MirrorVerifier(ports, open, rounds, led, groups);
        this.promotion = new Promotion(ports, open, verifier);
        this.reversal = new ReversePreparation(ports, open, plans, led, groups);
        this.transactions = new OpenTransactions(nodeId, ports.directory(), ports.markers());
    }

    // ---- periodic tasks

    /** Starts the periodic tasks and returns an action that stops them. */
    public Runnable start() {
        long timer = vertx.setPeriodic(INTERVAL_MS, ignored -> poll());
        open.onChange(this::poll);
        return () -> vertx.cancelTimer(timer);
    }

    /** Polls every source now, or again after a poll in progress. An unresponsive source does not delay the others. */
    private void poll() {
        context.runOnContext(ignored -> {
            ClusterImage image = cluster.image();
            rounds.retain(image.mirrors().links().keySet());
            if (image.mirrors().links().isEmpty()) {
                return;
            }
            open.reapply(image);
            ownRounds.next(() -> runLocalTasks(cluster.image()));
            open.links().keySet().forEach(rounds::run);
        });
    }

    /** Runs the local tasks, which do not depend on any source. */
    private Future<Void> runLocalTasks(ClusterImage image) {
        Future<Void> aborted = transactions.abort(context, image);
        boolean makesTopic = image.controllerId() == nodeId
                && image.topic(InternalTopics.CONSUMER_OFFSETS).isEmpty();
        return makesTopic ? Future.join(aborted, positionsTopic.get()).mapEmpty() : aborted;
    }

    // ---- admin operations

    public Promotion promotion() {
        return promotion;
    }

    public MirrorVerifier verifier() {
        return verifier;
    }

    public ReversePreparation reversal() {
        return reversal;
    }

    /** Returns the links that are open on this broker, by name. */
    public Map<String, OpenLink> links() {
        return open.links();
    }

    /** Returns the errors, as known to this broker, that keep a link's topics from being mirrored. */
    public Map<String, String> errors(String link) {
        return topics.errors(link);
    }

    /**
     * The steps that make existing topics with the same topic IDs mirror topics. Each runs its part of {@link ReversePreparation} on every
     * broker, and adds up the reports.
     */
    public record Reversal(Supplier<Future<Report>> verifySharedRecords, Supplier<Future<Report>> rewindGroups) {}

    /** Creates or changes a link. Its topics are mirrored asynchronously. */
    public Future<Outcome<LinkPlans.Plan>> link(
            MirrorLink wanted, boolean withAcls, boolean withQuotas, Optional<Reversal> existing, boolean dryRun) {
        return UseCases.attempt(vertx, () -> {
            LinkPlans.AclsAndQuotas limits = plans.fetchAclsAndQuotas(wanted, withAcls, withQuotas);
            LinkPlans.Plan plan = plans.plan(wanted, existing.isPresent(), limits);
            if (existing.isPresent()) {
                // The plan's count of truncated records holds only if this passes.
                Report shared = await(existing.get().verifySharedRecords().get());
                rejectIf(shared.error(
                        "Nothing was changed, because the logs here could not be verified as a copy of those at the new"
                                + " source. If this is the cluster that took over, reverse the other one instead. Otherwise exclude"
                                + " each topic that differs, or delete it here once its records are safe elsewhere:",
                        " "));
            }
            if (dryRun) {
                return plan;
            }
            if (existing.isPresent()) {
                RequestScope.onOtherChange();
                Report rewound = await(existing.get().rewindGroups().get());
                rejectIf(rewound.error(
                        "No topic was changed, because not all committed offsets could be replaced:", " "));
            }
            importAclsAndQuotas(limits);
            // The link is created last, so its existence implies that all other steps succeeded.
            MirrorLink link = withAcls ? wanted.with(wanted.options().withAcls(Set.copyOf(limits.acls()))) : wanted;
            MirrorLink created = require(metadata.submit(state -> decisions.link(state, link, random))
                    .map(Outcome::flatten));
            if (existing.isPresent()) {
                turn(created);
            }
            return plan;
        });
    }

    private void turn(MirrorLink link) {
        try (MirrorSource source = open.openForPreview(link)) {
            var found = LinkPlans.sourceTopics(await(source.topics(link.topics()::matches)));
            await(metadata.submit(state -> decisions.mirror(state, link.name(), found, true))
                    .compose(LocalGroups::require));
            var configs = await(source.groupConfigs(link.groups()::matches)).found();
            await(metadata.submit(state -> decisions.configSync().syncGroups(state, configs, (group, key) -> true))
                    .compose(LocalGroups::require));
        }
    }

    /** Existing ACLs are kept; quotas for the same clients are replaced. */
    private void importAclsAndQuotas(LinkPlans.AclsAndQuotas limits) {
        if (!limits.acls().isEmpty()) {
            require(metadata.submit(state -> AclDecisions.add(state, limits.acls())));
        }
        if (!limits.quotas().isEmpty()) {
            require(metadata.submit(state -> QuotaDecisions.alter(state, limits.quotas())));
        }
    }

    /** Changes an existing link. New source configs are tested before they are stored. */
    public Future<Outcome<MirrorLink>> update(MirrorLink before, UnaryOperator<MirrorLink> change, boolean dryRun) {
        return UseCases.attempt(vertx, () -> {
            MirrorLink after = change.apply(before);
            if (!after.source().equals(before.source())) {
                plans.requireSameCluster(after);
            }
            if (after.options().syncsAcls() && !before.options().syncsAcls()) {
                // The sync creates the ACLs. This only checks that they can be read.
                plans.fetchAclsAndQuotas(after, true, false);
            }
            MetadataCommands commands = dryRun ? new DryRunMetadata(metadata) : metadata;
            return require(commands.submit(state -> MirrorDecisions.update(state, before.name(), change))
                    .map(Outcome::flatten));
        });
    }

    /** Deletes a link that no longer mirrors any topic. */
    public Future<Outcome<MirrorLink>> deleteLink(String name, boolean dryRun) {
        return (dryRun ? new DryRunMetadata(metadata) : metadata)
                .submit(state -> decisions.unlink(state, name))
                .map(Outcome::flatten);
    }
}
