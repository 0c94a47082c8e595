package io.millrace.feature.mirror.runtime;

import io.millrace.feature.mirror.controller.MirrorDecisions;
import io.millrace.feature.mirror.runtime.OpenLinks.OpenLink;
import io.millrace.feature.mirror.runtime.UnmirroredRecordsMonitor.Unmirrored;
import io.millrace.metadata.ClusterView;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the periodic tasks of each link: topics, ACLs and group configs on the controller; committed offsets and
 * unmirrored records on every broker. An unresponsive source does not delay other links. Confined to one context.
 */
final class LinkSyncTasks {
    private static final Logger log = LoggerFactory.getLogger(LinkSyncTasks.class);

    private final int nodeId;
    private final ClusterView cluster;
    private final OpenLinks open;
    private final MirrorTopicReconciler topics;
    private final SettingsSync settings;
    private final OffsetSync offsets;
    private final UnmirroredRecordsMonitor unmirroredMonitor;
    private final Map<String, CoalescingRunner> rounds = new HashMap<>();

    /** Links whose next round reads the group configs, and whether it also writes every committed offset again. */
    private final Map<String, Boolean> requested = new HashMap<>();

    LinkSyncTasks(
            MirrorService.Dependencies ports,
            OpenLinks open,
            MirrorTopicReconciler topics,
            LedPartitions led,
            LocalGroups groups) {
        this.nodeId = ports.nodeId();
        this.cluster = ports.cluster();
        this.open = open;
        this.topics = topics;
        this.settings = new SettingsSync(ports.metadata(), ports.decisions().configSync(), ports.clock());
        this.offsets = new OffsetSync(groups, ports.logs(), cluster, ports.clock());
        this.unmirroredMonitor = new UnmirroredRecordsMonitor(ports.vertx(), cluster, led);
    }

    OffsetSync offsets() {
        return offsets;
    }

    /** Forgets the links that were deleted. */
    void retain(Set<String> links) {
        rounds.keySet().retainAll(links);
        requested.keySet().retainAll(links);
        topics.retain(links);
        settings.retain(links);
        offsets.retain(links);
        unmirroredMonitor.retain(links);
    }

    /**
     * Runs a round for a verification.
     *
     * @param allOffsets whether to write committed offsets that did not change at the source, too
     */
    Future<Void> runNow(String link, boolean allOffsets) {
        requested.merge(link, allOffsets, Boolean::logicalOr);
        return run(link);
    }

    /** Completes with a round that begins now or later. It never fails: errors go to the {@link LinkHealth}. */
    Future<Void> run(String link) {
        return rounds.computeIfAbsent(link, first -> new CoalescingRunner()).next(() -> {
            OpenLink now = open.links().get(link);
            if (now == null || now.source().isEmpty()) {
                return Future.succeededFuture();
            }
            Boolean allOffsets = requested.remove(link);
            if (allOffsets != null) {
                settings.invalidate(link);
                if (allOffsets) {
                    offsets.invalidate(link);
                }
            }
            MirrorSource source = now.source().get();
            Future<?> synced = now.link().options().paused() ? Future.succeededFuture() : sync(now, source);
            // The source may be shut down after the cut-over. That is not an error, and the last result is kept.
            Future<?> watched = checkUnmirrored(now, source)
                    .onFailure(
                            failure -> log.debug("Cannot check the source of link {} for new records", link, failure));
            return Future.join(synced, watched).mapEmpty();
        });
    }

    Future<Unmirrored> checkUnmirrored(OpenLink link, MirrorSource source) {
        return unmirroredMonitor.check(link.link().name(), source).onSuccess(found -> {
            Set<String> before = link.health().unmirrored().keySet();
            link.health().unmirrored(found.offsets());
            link.health().unmirrored().forEach((topic, count) -> {
                if (!before.contains(topic)) {
                    log.warn("Link {}: {}", link.link().name(), LinkHealth.describeUnmirrored(topic, count));
                }
            });
        });
    }

    private Future<?> sync(OpenLink link, MirrorSource source) {
        if (cluster.image().controllerId() != nodeId) {
            link.health().settingsError(Optional.empty());
            topics.forget(link.link().name());
            return syncOffsets(link, source);
        }
        return topics.poll(link.link(), source)
                .compose(done -> Future.join(syncSettings(link, source), syncOffsets(link, source)));
    }

    private boolean mirrorsTopics(OpenLink link) {
        return !MirrorDecisions.mirroringTopics(cluster.image(), link.link().name())
                .isEmpty();
    }

    private Future<?> syncSettings(OpenLink link, MirrorSource source) {
        boolean beforeCutOver = UnmirroredRecordsMonitor.promoted(
                        cluster.image(), link.link().name())
                .isEmpty();
        return Future.join(
                        settings.syncAcls(link.link(), source),
                        beforeCutOver ? settings.syncGroupConfigs(link.link(), source) : Future.succeededFuture())
                .onComplete(done -> link.health()
                        .settingsError(Optional.ofNullable(done.cause())
                                .map(failure -> "ACLs or group configs are not mirrored. "
                                        + MirrorSourceException.messageOf(failure))));
    }

    private Future<?> syncOffsets(OpenLink link, MirrorSource source) {
        Future<List<String>> synced =
                mirrorsTopics(link) ? offsets.sync(link.link(), source) : Future.succeededFuture(List.of());
        return synced.otherwise(failure ->
                        List.of("Committed offsets are not mirrored. " + MirrorSourceException.messageOf(failure)))
                .onSuccess(errors -> {
                    if (!source.isClosed() && link.health().offsetErrors(errors)) {
                        link.health()
                                .offsetErrors()
                                .forEach(error ->
                                        log.warn("Link {}: {}", link.link().name(), error));
                    }
                });
    }
}
