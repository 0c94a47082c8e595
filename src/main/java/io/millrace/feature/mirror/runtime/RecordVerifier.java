package io.millrace.feature.mirror.runtime;

import io.millrace.common.Clock;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.feature.mirror.compare.Difference;
import io.millrace.feature.mirror.compare.Difference.Check;
import io.millrace.feature.mirror.compare.OffsetRange;
import io.millrace.feature.mirror.compare.QuietPeriod;
import io.millrace.feature.mirror.compare.RecordChecksum;
import io.millrace.feature.mirror.runtime.MirrorSource.RemoteTopic;
import io.millrace.feature.mirror.runtime.OpenLinks.OpenLink;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the end offsets and the last records of the mirrored partitions that this broker leads with the source. Confined to one context. */
final class RecordVerifier {
    /** Records that the source had when the verification began get this long to arrive. */
    private static final long CATCH_UP_MS = 3_000;

    private static final long POLL_MS = 50;

    private final Vertx vertx;
    private final LedPartitions led;
    private final Clock clock;

    /** By link, the tails from a verification that could not read all of them in time. The next one continues with the rest. */
    private final Map<String, Map<TopicPartition, Tail>> unfinished = new HashMap<>();

    private record Tail(OffsetRange range, List<RecordChecksum> records) {}

    RecordVerifier(Vertx vertx, LedPartitions led, Clock clock) {
        this.vertx = vertx;
        this.led = led;
        this.clock = clock;
    }

    void retain(Set<String> links) {
        unfinished.keySet().retainAll(links);
    }

    /** Partitions that the source does not have are left to the {@link MetadataVerifier}. */
    Future<List<Difference>> verify(
            OpenLink open, MirrorSource source, List<HostedPartition> partitions, VerifyScope scope) {
        Set<String> names = partitions.stream()
                .map(hosted -> hosted.topicPartition().topic())
                .collect(Collectors.toSet());
        return source.topics(names::contains).compose(found -> {
            Map<TopicId, Integer> counts =
                    found.stream().collect(Collectors.toMap(RemoteTopic::id, RemoteTopic::partitions));
            // Read before the source's end offsets, so that a log that is longer here proves a difference.
            Map<HostedPartition, Long> endsBefore = partitions.stream()
                    .filter(hosted -> hosted.topicPartition().partition() < counts.getOrDefault(hosted.topicId(), 0))
                    .collect(Collectors.toMap(hosted -> hosted, LedPartitions::end));
            List<TopicPartition> listed = endsBefore.keySet().stream()
                    .map(HostedPartition::topicPartition)
                    .toList();
            long deadlineMs = clock.monotonicMs() + (open.link().options().paused() ? 0 : CATCH_UP_MS);
            return source.endOffsets(listed)
                    .compose(ends -> caughtUp(endsBefore.keySet(), ends, deadlineMs)
                            .compose(done -> source.logStartOffsets(listed))
                            .compose(starts -> compare(open, source, endsBefore, starts, ends, scope)));
        });
    }

    private Future<Void> caughtUp(Set<HostedPartition> partitions, Map<TopicPartition, Long> ends, long deadlineMs) {
        boolean done = partitions.stream().allMatch(hosted -> LedPartitions.end(hosted) >= of(ends, hosted));
        return done || clock.monotonicMs() >= deadlineMs
                ? Future.succeededFuture()
                : vertx.timer(POLL_MS).compose(elapsed -> caughtUp(partitions, ends, deadlineMs));
    }

    private static long of(Map<TopicPartition, Long> offsets, HostedPartition hosted) {
        return Objects.requireNonNull(
                offsets.get(hosted.topicPartition()), "the source reports every requested partition or fails");
    }

    private Future<List<Difference>> compare(
            OpenLink open,
            MirrorSource source,
            Map<HostedPartition, Long> endsBefore,
            Map<TopicPartition, Long> starts,
            Map<TopicPartition, Long> ends,
            VerifyScope scope) {
        List<Difference> differences = new ArrayList<>();
        Map<HostedPartition, OffsetRange> ranges = new HashMap<>();
        endsBefore.forEach((hosted, endBefore) -> {
            long there = of(ends, hosted);
            long here = LedPartitions.end(hosted);
            if (here < there || endBefore > there) {
                String error = mirrored(open, hosted)
                        .flatMap(MirroredPartition::error)
                        .map(why -> " " + why)
                        .orElse("");
                differences.add(Difference.different(
                        Check.RECORDS,
                        "%s ends at offset %s here and at %s at the source.%s"
                                .formatted(hosted.topicPartition(), here, there, error)));
            }
            OffsetRange range = LedPartitions.tail(hosted, of(starts, hosted), Math.min(here, there));
            if (range.isEmpty() && here == there && of(starts, hosted) < there) {
                differences.add(Difference.warning(
                        Check.RECORDS,
                        hosted.topicPartition() + " still has records at the source that retention has deleted here."));
            }
            ranges.put(hosted, range);
        });
        return tails(open.link().name(), source, ranges).compose(tails -> {
            if (scope.includes(Check.PRODUCERS)) {
                ranges.keySet()
                        .forEach(hosted -> openTransaction(hosted)
                                .or(() -> activeProducer(open, hosted, tails, scope))
                                .ifPresent(differences::add));
            }
            return led.compare(ranges, tails)
                    .map(mismatches -> Stream.concat(differences.stream(), mismatches.stream())
                            .toList());
        });
    }

    private Future<Map<TopicPartition, List<RecordChecksum>>> tails(
            String link, MirrorSource source, Map<HostedPartition, OffsetRange> ranges) {
        Map<TopicPartition, Tail> earlier = unfinished.getOrDefault(link, Map.of());
        Map<TopicPartition, Tail> tails = new HashMap<>();
        Map<TopicPartition, OffsetRange> unread = new HashMap<>();
        ranges.forEach((hosted, range) -> {
            Tail known = earlier.get(hosted.topicPartition());
            if (known != null && known.range().equals(range)) {
                tails.put(hosted.topicPartition(), known);
            } else {
                unread.put(hosted.topicPartition(), range);
            }
        });
        return source.checksums(unread).map(read -> {
            read.forEach((partition, records) ->
                    tails.put(partition, new Tail(Objects.requireNonNull(unread.get(partition)), records)));
            unfinished.put(link, tails.size() < ranges.size() ? tails : Map.of());
            return tails.entrySet().stream()
                    .collect(Collectors.toMap(
                            Map.Entry::getKey, tail -> tail.getValue().records()));
        });
    }

    /** The mirrored log has the same open transactions as the source. Promotion would abort one that its producer can still commit there. */
    private static Optional<Difference> openTransaction(HostedPartition hosted) {
        return hosted.log()
                .firstUnstable()
                .map(first -> Difference.different(
                        Check.PRODUCERS,
                        "A transaction is open in %s at the source, from offset %s. Wait until its producer ends it or it times out."
                                .formatted(hosted.topicPartition(), first.offset())));
    }

    /** Applications can set any timestamp, and this broker may not have watched for long, so both must show that writes have stopped. */
    private Optional<Difference> activeProducer(
            OpenLink open, HostedPartition hosted, Map<TopicPartition, List<RecordChecksum>> tails, VerifyScope scope) {
        QuietPeriod stamped = QuietPeriod.of(tails.getOrDefault(hosted.topicPartition(), List.of()), clock.nowMs());
        QuietPeriod observed =
                mirrored(open, hosted).map(MirroredPartition::observedWrites).orElse(QuietPeriod.NO_WRITES);
        if (stamped.isOver(clock.nowMs(), scope.quietMs()) && observed.isOver(clock.monotonicMs(), scope.quietMs())) {
            return Optional.empty();
        }
        long requiredMs = scope.quietMs().orElse(Math.max(stamped.requiredMs(), observed.requiredMs()));
        return Optional.of(Difference.different(
                Check.PRODUCERS,
                "A producer wrote to %s at the source within the last %s s, so it may still be running."
                        .formatted(hosted.topicPartition(), Math.round(requiredMs / 1e3))));
    }

    private static Optional<MirroredPartition> mirrored(OpenLink open, HostedPartition hosted) {
        return Optional.ofNullable(open.partitions()
                .get(new PartitionId(hosted.topicId(), hosted.topicPartition().partition())));
    }
}
