package io.millrace.feature.mirror.runtime;

import io.millrace.common.Clock;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.command.OffsetFetch;
import io.millrace.coordinator.group.service.LogViews;
import io.millrace.coordinator.group.service.ShareStateCopy.Mode;
import io.millrace.feature.mirror.runtime.MirrorSource.PerGroup;
import io.millrace.feature.mirror.runtime.MirrorSource.RemoteGroup;
import io.millrace.feature.mirror.runtime.MirrorSource.RemoteOffset;
import io.millrace.http.AsyncLoop;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.mirror.MirrorLink;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Mirrors the committed offsets of the groups that this broker coordinates. An offset is never set beyond the mirrored records, and never
 * lowered once a consumer has committed it here. Confined to one context.
 */
final class OffsetSync {
    /** Offsets are written again before they expire, which they do in a group without members. */
    private static final long REFRESH_MS = 3_600_000;

    private final LocalGroups groups;
    private final LogViews logs;
    private final SourceViews views;
    private final Clock clock;

    /** By link and group. */
    private final Map<String, Map<String, Synced>> synced = new HashMap<>();

    /** By link and group. */
    private final Map<String, Map<String, ShareStateSync>> shareStates = new HashMap<>();

    /**
     * The last sync of a group.
     *
     * @param wanted the offsets of the source, limited to the mirrored records
     * @param written those of them that were applied
     */
    private record Synced(
            Map<TopicPartition, RemoteOffset> wanted, Map<TopicPartition, RemoteOffset> written, long atMs) {}

    OffsetSync(LocalGroups groups, LogViews logs, ClusterView cluster, Clock clock) {
        this.groups = groups;
        this.logs = logs;
        this.views = new SourceViews(cluster, clock);
        this.clock = clock;
    }

    void retain(Set<String> links) {
        synced.keySet().retainAll(links);
        views.retain(links);
        shareStates.keySet().retainAll(links);
    }

    /** Makes the next sync check every group, including those whose offsets did not change at the source. */
    void invalidate(String link) {
        views.invalidate(link);
        synced.computeIfAbsent(link, first -> new HashMap<>())
                .replaceAll((group, last) -> new Synced(Map.of(), last.written(), last.atMs()));
    }

    /** Syncs once, and returns an error message for each group that failed. */
    Future<List<String>> sync(MirrorLink link, MirrorSource source) {
        return source.groups()
                .map(found -> groups.mirroredHere(link, found))
                .compose(ours -> sourceOffsets(link, source, ours)
                        .compose(offsets ->
                                mirroredEnds(link, offsets).compose(ends -> write(link, source, ours, offsets, ends))));
    }

    /** The source's committed offsets in the mirrored topics and their views. */
    Future<PerGroup<Map<TopicPartition, RemoteOffset>>> sourceOffsets(
            MirrorLink link, MirrorSource source, List<RemoteGroup> ours) {
        return source.offsets(ours).compose(offsets -> views.match(link, source, offsets));
    }

    /** The name of the topic that has a partition's log. */
    String topicOf(TopicPartition partition) {
        return views.topicOf(partition.topic());
    }

    /** The local end offsets of the partitions that the link mirrors and that have a committed offset. */
    Future<Map<TopicPartition, Long>> mirroredEnds(
            MirrorLink link, PerGroup<Map<TopicPartition, RemoteOffset>> offsets) {
        return logs.endOffsets(offsets.found().values().stream()
                .flatMap(ofGroup -> ofGroup.keySet().stream())
                .distinct()
                .filter(partition -> isMirrored(link, partition))
                .toList());
    }

    boolean isMirrored(MirrorLink link, TopicPartition partition) {
        return views.isMirrored(link, partition.topic());
    }

    private Future<List<String>> write(
            MirrorLink link,
            MirrorSource source,
            List<RemoteGroup> ours,
            PerGroup<Map<TopicPartition, RemoteOffset>> offsets,
            Map<TopicPartition, Long> ends) {
        Map<String, Synced> before = synced.computeIfAbsent(link.name(), first -> new HashMap<>());
        Set<String> ids = ours.stream().map(RemoteGroup::id).collect(Collectors.toSet());
        before.keySet().retainAll(ids);
        List<String> errors = new ArrayList<>();
        offsets.failed().forEach((group, error) -> errors.add(notMirrored(group, error)));
        Map<String, ShareStateSync> states = shareStates.computeIfAbsent(link.name(), first -> new HashMap<>());
        states.keySet().retainAll(ids);
        return AsyncLoop.forEach(ours, group -> {
                    Map<TopicPartition, RemoteOffset> wanted =
                            limited(offsets.found().getOrDefault(group.id(), Map.of()), ends);
                    return groups.statesOf(group)
                            .map(opened -> states.computeIfAbsent(group.id(), id -> opened))
                            .map(share -> share.apply(source, endsOf(wanted.keySet(), ends), Mode.SYNC)
                                    .map(copied -> wanted.keySet().removeAll(copied.keySet())))
                            .orElseGet(() -> Future.succeededFuture(false))
                            .compose(copied -> commit(link, group, wanted, before))
                            .otherwise(failure ->
                                    errors.add(notMirrored(group.id(), MirrorSourceException.messageOf(failure))));
                })
                .map(errors);
    }

    static Map<TopicPartition, Long> endsOf(Set<TopicPartition> partitions, Map<TopicPartition, Long> ends) {
        return partitions.stream()
                .filter(ends::containsKey)
                .collect(Collectors.toMap(partition -> partition, partition -> ends.getOrDefault(partition, 0L)));
    }

    /** Writes offsets that have changed. For a share group, these are the start offsets of a source that has nothing more. */
    private Future<Boolean> commit(
            MirrorLink link, RemoteGroup group, Map<TopicPartition, RemoteOffset> wanted, Map<String, Synced> before) {
        long nowMs = clock.monotonicMs();
        Synced last = before.getOrDefault(group.id(), new Synced(Map.of(), Map.of(), nowMs));
        if (wanted.isEmpty() || (wanted.equals(last.wanted()) && nowMs - last.atMs() <= REFRESH_MS)) {
            return Future.succeededFuture(true);
        }
        return groups.read(group).compose(local -> {
            Map<TopicPartition, RemoteOffset> applicable = applicable(wanted, local, last.written());
            return groups.write(group, toWrite(link, group, applicable, local)).onSuccess(stored -> {
                if (stored) {
                    before.put(group.id(), new Synced(wanted, applicable, nowMs));
                }
            });
        });
    }

    private static String notMirrored(String group, String error) {
        return "Committed offsets of group " + group + " are not mirrored. " + error;
    }

    /** Caps the offsets at the end offsets, omitting partitions whose end offset is unknown. */
    static Map<TopicPartition, RemoteOffset> limited(
            Map<TopicPartition, RemoteOffset> offsets, Map<TopicPartition, Long> ends) {
        Map<TopicPartition, RemoteOffset> limited = new HashMap<>();
        offsets.forEach((partition, position) -> {
            Long end = ends.get(partition);
            if (end != null) {
                limited.put(
                        partition,
                        position.offset() > end
                                ? new RemoteOffset(end, OffsetFetch.NO_LEADER_EPOCH, position.metadata())
                                : position);
            }
        });
        return limited;
    }

    /**
     * An offset is lowered only if it is still the one that the link wrote, which means that the group was reset at the
     * source.
     */
    private static Map<TopicPartition, RemoteOffset> applicable(
            Map<TopicPartition, RemoteOffset> wanted,
            Map<TopicPartition, Long> local,
            Map<TopicPartition, RemoteOffset> written) {
        Map<TopicPartition, RemoteOffset> applicable = new HashMap<>();
        wanted.forEach((partition, position) -> {
            Long here = local.get(partition);
            RemoteOffset mirrored = written.get(partition);
            if (here == null || here <= position.offset() || (mirrored != null && mirrored.offset() == here)) {
                applicable.put(partition, position);
            }
        });
        return applicable;
    }

    /**
     * Excludes topics that were promoted in the meantime, and unchanged share partitions, where a write releases all
     * record locks.
     */
    private Map<TopicPartition, RemoteOffset> toWrite(
            MirrorLink link,
            RemoteGroup group,
            Map<TopicPartition, RemoteOffset> applicable,
            Map<TopicPartition, Long> local) {
        Map<TopicPartition, RemoteOffset> changes = new HashMap<>(applicable);
        changes.entrySet()
                .removeIf(entry -> !isMirrored(link, entry.getKey())
                        || (group.isShare() && entry.getValue().offset() == local.getOrDefault(entry.getKey(), -1L)));
        return changes;
    }
}
