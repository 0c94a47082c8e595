package io.millrace.feature.mirror.runtime;

import io.millrace.common.TopicPartition;
import io.millrace.feature.mirror.compare.Comparisons;
import io.millrace.feature.mirror.compare.Comparisons.CommittedOffset;
import io.millrace.feature.mirror.compare.Comparisons.Direction;
import io.millrace.feature.mirror.compare.Difference;
import io.millrace.feature.mirror.compare.Difference.Check;
import io.millrace.feature.mirror.compare.OffsetRange;
import io.millrace.feature.mirror.runtime.MirrorSource.PerGroup;
import io.millrace.feature.mirror.runtime.MirrorSource.RemoteGroup;
import io.millrace.feature.mirror.runtime.MirrorSource.RemoteOffset;
import io.millrace.http.AsyncLoop;
import io.millrace.metadata.mirror.MirrorLink;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the committed offsets of the groups that this broker coordinates with the source. Confined to one context. */
final class OffsetVerifier {
    private final LocalGroups groups;
    private final OffsetSync sync;

    OffsetVerifier(LocalGroups groups, OffsetSync sync) {
        this.groups = groups;
        this.sync = sync;
    }

    /**
     * The offsets of the source at one moment.
     *
     * @param ends the local end offsets at that moment
     */
    private record Snapshot(
            List<RemoteGroup> groups,
            PerGroup<Map<TopicPartition, RemoteOffset>> offsets,
            Map<TopicPartition, Long> ends) {}

    /**
     * Consumers may keep committing at the source, so its offsets are read before a sync and expected here after it.
     *
     * @param syncNow runs one sync of the link
     */
    Future<List<Difference>> verify(
            MirrorLink link, MirrorSource source, VerifyScope scope, Supplier<Future<Void>> syncNow) {
        return snapshot(link, source)
                .compose(before -> shareVerifiers(source, before)
                        .compose(shares -> syncNow.get()
                                .compose(synced -> snapshot(link, source))
                                .compose(after -> groups.list()
                                        .compose(
                                                local -> compare(link, source, scope, before, after, local, shares)))));
    }

    /** Returns a verifier for each share group. */
    private Future<Map<String, ShareStateVerifier>> shareVerifiers(MirrorSource source, Snapshot before) {
        Map<String, ShareStateVerifier> verifiers = new HashMap<>();
        List<ShareStateSync> shares = before.groups().stream()
                .flatMap(group -> groups.statesOf(group).stream())
                .toList();
        return AsyncLoop.forEach(shares, share -> {
                    Set<TopicPartition> partitions = before.offsets()
                            .found()
                            .getOrDefault(share.groupId(), Map.of())
                            .keySet();
                    return ShareStateVerifier.beforeSync(share, source, OffsetSync.endsOf(partitions, before.ends()))
                            .onSuccess(verifier -> verifiers.put(share.groupId(), verifier));
                })
                .map(verifiers);
    }

    private Future<Snapshot> snapshot(MirrorLink link, MirrorSource source) {
        return source.groups()
                .map(found -> groups.mirroredHere(link, found))
                .compose(ours -> sync.sourceOffsets(link, source, ours)
                        .compose(offsets ->
                                sync.mirroredEnds(link, offsets).map(ends -> new Snapshot(ours, offsets, ends))));
    }

    private Future<List<Difference>> compare(
            MirrorLink link,
            MirrorSource source,
            VerifyScope scope,
            Snapshot before,
            Snapshot after,
            List<RemoteGroup> local,
            Map<String, ShareStateVerifier> shares) {
        List<Difference> differences = new ArrayList<>();
        before.offsets()
                .failed()
                .forEach((group, error) -> differences.add(Difference.unknown(
                        Check.OFFSETS, "The committed offsets of group " + group + " could not be read. " + error)));
        Set<String> activeHere = local.stream()
                .filter(group -> group.active().orElse(false))
                .map(RemoteGroup::id)
                .collect(Collectors.toSet());
        List<RemoteGroup> consuming = new ArrayList<>();
        Future<Void> all = Future.succeededFuture();
        for (RemoteGroup group : before.groups()) {
            Map<TopicPartition, RemoteOffset> there =
                    new HashMap<>(before.offsets().found().getOrDefault(group.id(), Map.of()));
            there.keySet()
                    .removeIf(partition ->
                            !scope.topics().matches(sync.topicOf(partition)) || !sync.isMirrored(link, partition));
            if (!there.isEmpty()) {
                consuming.add(group);
                Map<TopicPartition, RemoteOffset> expected = OffsetSync.limited(there, before.ends());
                Map<TopicPartition, RemoteOffset> later =
                        after.offsets().found().getOrDefault(group.id(), Map.of());
                if (expected.size() < there.size()) {
                    differences.add(Difference.unknown(
                            Check.OFFSETS,
                            "Group " + group.id() + " has committed offsets in partitions that have no leader here."));
                }
                all = all.compose(done -> groups.read(group))
                        .onSuccess(here -> expected.forEach((partition, position) -> compare(
                                        group.id(),
                                        partition,
                                        position.offset(),
                                        later.getOrDefault(partition, position).offset(),
                                        here.get(partition),
                                        activeHere.contains(group.id()))
                                .ifPresent(differences::add)))
                        .mapEmpty();
                ShareStateVerifier share = shares.get(group.id());
                if (share != null) {
                    Map<TopicPartition, RemoteOffset> started = new HashMap<>(later);
                    started.keySet().retainAll(expected.keySet());
                    all = all.compose(done -> share.afterSync(
                                    source,
                                    started,
                                    OffsetSync.endsOf(started.keySet(), after.ends()),
                                    activeHere.contains(group.id())))
                            .onSuccess(differences::addAll)
                            .mapEmpty();
                }
            }
        }
        return all.compose(done -> scope.includes(Check.GROUPS)
                        ? activeGroups(source, consuming)
                        : Future.succeededFuture(List.<Difference>of()))
                .map(active ->
                        Stream.concat(differences.stream(), active.stream()).toList());
    }

    /** The offset here must be between the two that the source had before and after the sync. */
    private static Optional<Difference> compare(
            String group, TopicPartition partition, long before, long after, @Nullable Long here, boolean activeHere) {
        OffsetRange expected = new OffsetRange(Math.min(before, after), Math.max(before, after) + 1);
        return Comparisons.committedOffset(
                Direction.FROM_SOURCE,
                new CommittedOffset(group, partition.toString(), after, expected, here),
                activeHere);
    }

    private static Future<List<Difference>> activeGroups(MirrorSource source, List<RemoteGroup> consuming) {
        return source.active(consuming).map(active -> {
            List<Difference> differences = new ArrayList<>();
            active.found().forEach((group, hasMembers) -> {
                if (hasMembers) {
                    differences.add(Difference.different(
                            Check.GROUPS,
                            "Group " + group
                                    + " still has members at the source. Stop them, because offsets that they commit after the"
                                    + " cut-over are not mirrored."));
                }
            });
            active.failed()
                    .forEach((group, error) -> differences.add(Difference.unknown(
                            Check.GROUPS, "The members of group " + group + " could not be listed. " + error)));
            return differences;
        });
    }
}
