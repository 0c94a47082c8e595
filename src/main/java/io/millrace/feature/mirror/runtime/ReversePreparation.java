package io.millrace.feature.mirror.runtime;

import static io.millrace.common.concurrent.UseCases.await;

import io.millrace.common.TopicPartition;
import io.millrace.common.concurrent.UseCases;
import io.millrace.coordinator.group.command.OffsetFetch;
import io.millrace.coordinator.group.service.LogViews;
import io.millrace.coordinator.group.service.ShareStateCopy.Mode;
import io.millrace.coordinator.group.service.ShareStateCopy.Result;
import io.millrace.feature.mirror.compare.Difference;
import io.millrace.feature.mirror.compare.Difference.Check;
import io.millrace.feature.mirror.compare.OffsetRange;
import io.millrace.feature.mirror.compare.Report;
import io.millrace.feature.mirror.runtime.MirrorSource.RemoteGroup;
import io.millrace.feature.mirror.runtime.MirrorSource.RemoteOffset;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.ViewRegistration;
import io.millrace.metadata.mirror.MirrorLink;
import io.millrace.partition.HostedPartition;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The steps that each broker runs before this cluster's topics become mirrors of the cluster that took over. Both steps
 * are idempotent. Stateless and thread-safe.
 */
public final class ReversePreparation {
    private final Vertx vertx;
    private final OpenLinks open;
    private final ClusterView cluster;
    private final LogViews logs;
    private final LinkPlans plans;
    private final LedPartitions led;
    private final LocalGroups groups;

    ReversePreparation(
            MirrorService.Dependencies ports, OpenLinks open, LinkPlans plans, LedPartitions led, LocalGroups groups) {
        this.vertx = ports.vertx();
        this.open = open;
        this.cluster = ports.cluster();
        this.logs = ports.logs();
        this.plans = plans;
        this.led = led;
        this.groups = groups;
    }

    /**
     * Leader epochs show where two logs diverge. This checks that the source can do so, and that the records before that
     * point are in fact the same.
     */
    public Future<Report> verifySharedRecords(MirrorLink link) {
        return withDivergence(link, (source, diverging) -> {
            List<HostedPartition> partitions = led.of(diverging.keySet().stream()
                    .map(TopicPartition::topic)
                    .distinct()
                    .flatMap(topic -> cluster.image().topic(topic).stream())
                    .toList());
            Map<TopicPartition, Integer> epochs = await(source.leaderEpochs(topicPartitions(partitions)));
            List<Difference> newer = partitions.stream()
                    .flatMap(hosted -> newerRecords(hosted, epochs.get(hosted.topicPartition())).stream())
                    .toList();
            return newer.isEmpty() ? compareShared(source, partitions, diverging) : newer;
        });
    }

    /** A source cannot tell where a log diverges whose last record has a later leader epoch than its own. */
    private static Optional<Difference> newerRecords(HostedPartition hosted, @Nullable Integer sourceEpoch) {
        return Optional.ofNullable(sourceEpoch)
                .flatMap(hosted.log()::endOffsetForEpoch)
                .map(end -> Math.max(end.endOffsetExclusive(), hosted.snapshot().logStartOffset()))
                .filter(first -> first < LedPartitions.end(hosted))
                .map(first -> Difference.different(
                        Check.RECORDS,
                        hosted.topicPartition() + " was written to here from offset " + first
                                + " in a leader epoch that the source has not reached, as happens after a cut-over."));
    }

    private List<Difference> compareShared(
            MirrorSource source, List<HostedPartition> partitions, Map<TopicPartition, OffsetRange> diverging) {
        Map<TopicPartition, Long> starts = await(source.logStartOffsets(topicPartitions(partitions)));
        Map<HostedPartition, OffsetRange> ranges = new HashMap<>();
        Map<TopicPartition, OffsetRange> named = new HashMap<>();
        for (HostedPartition hosted : partitions) {
            TopicPartition partition = hosted.topicPartition();
            OffsetRange range = LedPartitions.tail(
                    hosted,
                    starts.getOrDefault(partition, 0L),
                    Objects.requireNonNull(diverging.get(partition)).start());
            ranges.put(hosted, range);
            named.put(partition, range);
        }
        return await(led.compare(ranges, await(source.checksums(named))));
    }

    private static List<TopicPartition> topicPartitions(List<HostedPartition> partitions) {
        return partitions.stream().map(HostedPartition::topicPartition).toList();
    }

    /**
     * Lowers the committed offsets that are ahead of the new source, which the regular sync never does. They refer to records that are about
     * to be truncated. A group that the source does not know continues where the logs diverge.
     */
    public Future<Report> rewindGroups(MirrorLink link) {
        return withDivergence(link, (source, ofTopics) -> {
            List<RemoteGroup> local = await(groups.list());
            var offsets = await(source.offsets(groups.mirroredHere(link, await(source.groups()))));
            Map<TopicPartition, OffsetRange> diverging = withViews(ofTopics);
            List<Difference> differences = new ArrayList<>();
            for (RemoteGroup group : local) {
                Map<TopicPartition, RemoteOffset> there = offsets.found().getOrDefault(group.id(), Map.of());
                boolean stored = rewindStates(group, source, there.keySet(), diverging)
                        && await(groups.write(group, rewound(await(groups.read(group)), there, diverging)));
                if (!stored) {
                    differences.add(Difference.different(
                            Check.OFFSETS,
                            "Group " + group.id()
                                    + " is ahead of the new source and has members here. Stop them first."));
                }
            }
            return differences;
        });
    }

    /** A view loses the same offsets as its topic. */
    private Map<TopicPartition, OffsetRange> withViews(Map<TopicPartition, OffsetRange> diverging) {
        Map<TopicPartition, OffsetRange> all = new HashMap<>(diverging);
        for (ViewRegistration view : cluster.image().views().byName().values()) {
            diverging.forEach((partition, truncated) -> {
                if (partition.topic().equals(view.topic())) {
                    all.put(new TopicPartition(view.name(), partition.partition()), truncated);
                }
            });
        }
        return all;
    }

    /** Gives a share group the source's record states, and none for the truncated records. Returns false if it has members. */
    private boolean rewindStates(
            RemoteGroup group,
            MirrorSource source,
            Set<TopicPartition> atSource,
            Map<TopicPartition, OffsetRange> diverging) {
        ShareStateSync states = groups.statesOf(group).orElse(null);
        if (states == null) {
            return true;
        }
        Map<TopicPartition, Long> ends = new HashMap<>();
        diverging.forEach((partition, truncated) -> ends.put(partition, truncated.start()));
        var copied = await(states.apply(source, OffsetSync.endsOf(atSource, ends), Mode.REPLACE));
        return copied.values().stream().noneMatch(applied -> applied.result() == Result.CONSUMED_HERE)
                && await(states.truncate(
                        OffsetSync.endsOf(await(groups.read(group)).keySet(), ends)));
    }

    private static Map<TopicPartition, RemoteOffset> rewound(
            Map<TopicPartition, Long> here,
            Map<TopicPartition, RemoteOffset> there,
            Map<TopicPartition, OffsetRange> diverging) {
        Map<TopicPartition, RemoteOffset> rewound = new HashMap<>();
        here.forEach((partition, offset) -> {
            OffsetRange truncated = diverging.get(partition);
            if (truncated != null) {
                RemoteOffset limit = there.getOrDefault(
                        partition, new RemoteOffset(truncated.start(), OffsetFetch.NO_LEADER_EPOCH, ""));
                if (offset > limit.offset()) {
                    rewound.put(partition, limit);
                }
            }
        });
        return rewound;
    }

    private Future<Report> withDivergence(
            MirrorLink link, BiFunction<MirrorSource, Map<TopicPartition, OffsetRange>, List<Difference>> step) {
        return UseCases.run(vertx, () -> {
            try (MirrorSource source = open.openForPreview(link)) {
                List<String> topics = plans.reversible(link, source);
                var diverging = await(DivergentRecords.find(cluster.image(), topics, logs, source));
                return diverging.isEmpty() ? Report.EMPTY : Report.of(0, 0, step.apply(source, diverging));
            }
        });
    }
}
