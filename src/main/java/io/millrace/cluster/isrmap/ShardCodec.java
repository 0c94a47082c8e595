package io.millrace.cluster.isrmap;

import io.millrace.cluster.isrmap.ReplicaReport.Follower;
import io.millrace.cluster.isrmap.ReplicaReport.Leadership;
import io.millrace.cluster.isrmap.ReplicaReport.Load;
import io.millrace.cluster.isrmap.ReplicaReport.Offsets;
import io.millrace.common.Invariants;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The format of a shard, which holds some of a broker's replicas. Stateless.
 *
 * <pre>
 *   shard: {@link EntryVersion}, whether any replica has traffic, topic...
 *   topic: topic ID, section(replica...)
 * </pre>
 */
final class ShardCodec {
    private ShardCodec() {}

    static byte[] encode(EntryVersion version, List<ReplicaReport> replicas) {
        Map<TopicId, EntryOutput> topics = new LinkedHashMap<>();
        for (ReplicaReport replica : replicas) {
            write(replica, topics.computeIfAbsent(replica.id().topicId(), first -> new EntryOutput()));
        }
        EntryOutput out = version.write().flag(replicas.stream().anyMatch(ReplicaReport::hasTraffic));
        topics.forEach((topic, section) -> out.number(topic.mostSignificantBits())
                .number(topic.leastSignificantBits())
                .section(section.toBytes()));
        return out.toBytes();
    }

    private static void write(ReplicaReport replica, EntryOutput out) {
        Offsets offsets = replica.offsets();
        out.number(replica.id().partition())
                .number(replica.leaderEpoch())
                .number(replica.logDir())
                .number(replica.sizeBytes())
                .number(offsets.logEnd())
                .number(offsets.logStart())
                .number(offsets.logEnd() - offsets.lastStable())
                .number(offsets.logEnd() - offsets.highWatermark());
        write(replica.rates(), out);
        write(replica.totals(), out);
        out.flag(replica.leadership().isPresent());
        replica.leadership().map(Leadership::followers).ifPresent(followers -> {
            out.number(followers.size());
            followers.forEach(follower ->
                    out.number(follower.nodeId()).flag(follower.inSync()).number(follower.lag()));
        });
    }

    private static void write(Load load, EntryOutput out) {
        out.decimal(load.recordsIn()).number(load.bytesIn()).number(load.bytesOut());
    }

    static boolean hasTraffic(byte[] shard) {
        return afterHeader(shard).flag();
    }

    /** Decodes the replicas of the given topics, and skips the others. */
    static void decode(byte[] shard, Predicate<TopicId> topics, Consumer<ReplicaReport> replicas) {
        EntryInput in = afterHeader(shard);
        in.flag();
        while (in.hasRemaining()) {
            TopicId topic = new TopicId(in.number(), in.number());
            EntryInput section = in.section();
            if (topics.test(topic)) {
                while (section.hasRemaining()) {
                    replicas.accept(readReplica(topic, section));
                }
            }
        }
    }

    private static EntryInput afterHeader(byte[] shard) {
        EntryInput in = new EntryInput(shard);
        Invariants.check(EntryVersion.read(in).isPresent(), "the shard has an unknown format");
        return in;
    }

    private static ReplicaReport readReplica(TopicId topic, EntryInput in) {
        return new ReplicaReport(
                new PartitionId(topic, in.integer()),
                in.integer(),
                in.integer(),
                in.number(),
                readOffsets(in),
                readLoad(in),
                readLoad(in),
                in.flag() ? Optional.of(new Leadership(in.list(ShardCodec::readFollower))) : Optional.empty());
    }

    private static Offsets readOffsets(EntryInput in) {
        long logEnd = in.number();
        return new Offsets(in.number(), logEnd - in.number(), logEnd - in.number(), logEnd);
    }

    private static Load readLoad(EntryInput in) {
        return new Load(in.decimal(), in.number(), in.number());
    }

    private static Follower readFollower(EntryInput in) {
        return new Follower(in.integer(), in.flag(), in.number());
    }
}
