package io.millrace.feature.mirror.runtime;

import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.coordinator.group.service.LogViews;
import io.millrace.coordinator.group.service.ShareStartOffsets;
import io.millrace.coordinator.group.service.ShareStateCopy;
import io.millrace.feature.mirror.controller.MirrorDecisions;
import io.millrace.feature.mirror.controller.MirroredSchedules;
import io.millrace.feature.mirror.runtime.OpenLinks.OpenLink;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.InternalTopics;
import io.millrace.metadata.MirrorLink;
import io.millrace.metadata.controller.Controller;
import io.millrace.metadata.controller.security.AclDecisions;
import io.millrace.metadata.controller.security.QuotaDecisions;
import io.millrace.metadata.runtime.MetadataCommands;
import io.millrace.metadata.service.DryRunMetadata;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.transaction.TransactionMarkers;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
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
    private final SourceComparisons comparisons;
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
        this.comparisons = new SourceComparisons(vertx, open, cluster, ports.logs());
        this.topics = new MirrorTopicReconciler(metadata, decisions, Controller.MAX_PARTITIONS_PER_COMMAND);
        LedPartitions led = new LedPartitions(vertx, nodeId, ports.directory());
        LocalGroups groups = new LocalGroups(nodeId, cluster, ports.groups(), ports.shares(), ports.shareStates());
        this.rounds = new LinkSyncTasks(ports, open, topics, led, groups);
        this.verifier = new MirrorVerifier(ports, open, rounds, led, groups);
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

    /** Returns the link planner. */
    public LinkPlans plans() {
        return plans;
    }

    /** Returns the comparisons that find unmirrored records. */
    public SourceComparisons comparisons() {
        return comparisons;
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
     * Creates or changes a link. Its topics are mirrored asynchronously.
     *
     * @param existing whether existing topics with the same topic IDs become mirror topics
     */
    public Future<Outcome<MirrorLink>> link(MirrorLink wanted, boolean existing) {
        return metadata.submit(state -> decisions.link(state, wanted, random))
                .map(Outcome::flatten)
                .compose(outcome -> outcome instanceof Outcome.Done<MirrorLink> done && existing
                        ? turn(done.value()).map(outcome)
                        : Future.succeededFuture(outcome));
    }

    private Future<?> turn(MirrorLink link) {
        MirrorSource source = open.openForPreview(link);
        return source.topics(link.topics()::matches)
                .compose(found -> metadata.submit(
                        state -> decisions.mirror(state, link.name(), LinkPlans.sourceTopics(found), true)))
                .compose(LocalGroups::require)
                .compose(turned -> source.groupConfigs(link.groups()::matches))
                .compose(configs -> metadata.submit(
                        state -> decisions.configSync().syncGroups(state, configs.found(), (group, key) -> true)))
                .compose(LocalGroups::require)
                .onComplete(done -> source.close());
    }

    /** Imports ACLs and quotas. Existing ACLs are kept; quotas for the same clients are replaced. */
    public Future<Outcome<Integer>> importAclsAndQuotas(LinkPlans.AclsAndQuotas limits) {
        Future<Outcome<Integer>> nothing = Future.succeededFuture(Outcome.done(0));
        Future<Outcome<Integer>> ruled =
                limits.acls().isEmpty() ? nothing : metadata.submit(state -> AclDecisions.add(state, limits.acls()));
        return ruled.compose(outcome -> outcome instanceof Outcome.Done<Integer>
                        && !limits.quotas().isEmpty()
                ? metadata.submit(state -> QuotaDecisions.alter(state, limits.quotas()))
                        .map(limited -> limited.map(done -> limits.quotas().size()))
                : Future.succeededFuture(outcome));
    }

    /** Changes an existing link. */
    public Future<Outcome<MirrorLink>> update(String name, UnaryOperator<MirrorLink> change, boolean dryRun) {
        return (dryRun ? new DryRunMetadata(metadata) : metadata)
                .submit(state -> MirrorDecisions.update(state, name, change))
                .map(Outcome::flatten);
    }

    /** Deletes a link that no longer mirrors any topic. */
    public Future<Outcome<MirrorLink>> deleteLink(String name, boolean dryRun) {
        return (dryRun ? new DryRunMetadata(metadata) : metadata)
                .submit(state -> decisions.unlink(state, name))
                .map(Outcome::flatten);
    }

    /** Returns why these topics of a link cannot be promoted without others. */
    public Optional<String> promotionError(String link, Predicate<String> names) {
        return MirroredSchedules.promotionError(cluster.image(), link, names);
    }

    /** Promotes mirror topics in their current state, and returns the names of those that were mirrors. */
    public Future<Outcome<List<String>>> promote(String link, Predicate<String> names) {
        return metadata.submit(state -> MirrorDecisions.promote(state, link, names));
    }
}
