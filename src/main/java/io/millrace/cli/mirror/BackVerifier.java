package io.millrace.cli.mirror;

import io.millrace.common.Quoted;
import io.millrace.mirror.compare.Difference;
import io.millrace.mirror.compare.Difference.Check;
import io.millrace.mirror.compare.OffsetRange;
import io.millrace.mirror.compare.QuietPeriod;
import io.millrace.mirror.compare.RecordChecksum;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/**
 * Compares both clusters before {@code mirror back --finish} reports success. Offsets differ after the cut-over, so the last committed records
 * are compared by their content. Confined to its command.
 *
 * @param settingsHere client settings for this cluster
 * @param settingsThere client settings for the other one
 */
record BackVerifier(BackTopics topics, Map<String, Object> settingsHere, Map<String, Object> settingsThere) {
    /** Why it is too early to finish: records are still to be written, or a producer may still be running here. */
    Optional<String> pending(WayBack back, Set<TopicPartition> partitions, long nowMs, Optional<Long> quietMs)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, Long> ends =
                offsets(topics.here(), partitions, OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED);
        for (Map.Entry<TopicPartition, Long> end : ends.entrySet()) {
            if (end.getValue() > back.position(end.getKey())) {
                return Optional.of(end.getKey() + " has an open transaction or new records here. Stop its producers.");
            }
        }
        return tails(topics.here(), settingsHere, ends, partition -> 0).entrySet().stream()
                .filter(tail -> !QuietPeriod.of(tail.getValue(), nowMs).isOver(nowMs, quietMs))
                .map(tail -> "A producer wrote to " + tail.getKey() + " here a moment ago, so it may still be running.")
                .min(Comparator.naturalOrder());
    }

    /** Committed offsets are not among the results: writing them back reports the ones that failed. */
    List<Difference> verify(WayBack back, BackTopics.Found found, Set<Check> skipped)
            throws ExecutionException, InterruptedException {
        List<Difference> differences = new ArrayList<>(records(back, found.partitions()));
        differences.addAll(committedOnlyThere(back, found.partitions()));
        differences.addAll(onlyThere(found, skipped));
        if (!skipped.contains(Check.TOPICS)) {
            differences.addAll(onlyHere(found));
        }
        if (!skipped.contains(Check.CONFIGS)) {
            differences.addAll(configs(found.shared().keySet()));
        }
        if (!skipped.contains(Check.OFFSETS)) {
            topics.here().listGroups().all().get().stream()
                    .filter(group -> group.type().equals(Optional.of(GroupType.SHARE)))
                    .forEach(group -> differences.add(Difference.warning(
                            Check.OFFSETS,
                            "The offsets of share group " + group.groupId() + " are not written back.")));
        }
        return differences;
    }

    private List<Difference> records(WayBack back, Set<TopicPartition> partitions)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, Long> endsHere =
                offsets(topics.here(), partitions, OffsetSpec.latest(), IsolationLevel.READ_COMMITTED);
        Map<TopicPartition, Long> endsThere =
                offsets(topics.there(), partitions, OffsetSpec.latest(), IsolationLevel.READ_COMMITTED);
        List<Difference> differences = new ArrayList<>();
        back.writtenByOthers(offsets(topics.there(), partitions, OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED))
                .forEach(partition -> differences.add(Difference.different(
                        Check.RECORDS,
                        "Another producer wrote to " + partition + " at the other cluster while records went back.")));
        Map<TopicPartition, List<RecordChecksum>> here = tails(topics.here(), settingsHere, endsHere, back::cutOver);
        Map<TopicPartition, List<RecordChecksum>> there =
                tails(topics.there(), settingsThere, endsThere, back::cutOver);
        for (TopicPartition partition : partitions) {
            List<RecordChecksum> ours = here.getOrDefault(partition, List.of());
            List<RecordChecksum> theirs = there.getOrDefault(partition, List.of());
            if (!ours.isEmpty()
                    && (theirs.isEmpty() || last(ours).crc() != last(theirs).crc())) {
                differences.add(Difference.different(
                        Check.RECORDS,
                        "The last record of " + partition + " is not the last one at the other cluster."));
            }
        }
        return differences;
    }

    /** Finds a transaction that the cut-over aborted here and the other cluster committed, among the last offsets that both share. */
    private List<Difference> committedOnlyThere(WayBack back, Set<TopicPartition> partitions)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, Long> cutOvers =
                partitions.stream().collect(Collectors.toMap(partition -> partition, back::cutOver));
        Map<TopicPartition, OffsetRange> ranges = tailRanges(topics.here(), cutOvers, partition -> 0);
        Map<TopicPartition, List<RecordChecksum>> aborted =
                LastRecords.read(settingsHere, ranges, IsolationLevel.READ_UNCOMMITTED);
        LastRecords.read(settingsHere, ranges, IsolationLevel.READ_COMMITTED)
                .forEach((partition, committed) ->
                        Objects.requireNonNull(aborted.get(partition)).removeAll(committed));
        cutOvers.keySet()
                .removeIf(
                        partition -> aborted.getOrDefault(partition, List.of()).isEmpty());
        if (cutOvers.isEmpty()) {
            return List.of();
        }
        return tails(topics.there(), settingsThere, cutOvers, partition -> 0).entrySet().stream()
                .filter(tail -> !Collections.disjoint(tail.getValue(), aborted.getOrDefault(tail.getKey(), List.of())))
                .map(tail -> Difference.different(
                        Check.RECORDS,
                        "A transaction in " + tail.getKey() + " was aborted here and committed at the other cluster."))
                .toList();
    }

    private static RecordChecksum last(List<RecordChecksum> records) {
        return records.get(records.size() - 1);
    }

    private static Stream<TopicPartition> withRecords(Admin admin, Set<TopicPartition> partitions)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, Long> starts =
                offsets(admin, partitions, OffsetSpec.earliest(), IsolationLevel.READ_UNCOMMITTED);
        return offsets(admin, partitions, OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED).entrySet().stream()
                .filter(end -> end.getValue() > starts.getOrDefault(end.getKey(), 0L))
                .map(Map.Entry::getKey);
    }

    /** A topic that only the other cluster has is a warning, because it may never have been selected for the migration. */
    private List<Difference> onlyThere(BackTopics.Found found, Set<Check> skipped)
            throws ExecutionException, InterruptedException {
        return withRecords(topics.there(), topics.onlyThere(found))
                .map(partition -> found.shared().containsKey(partition.topic())
                        ? Difference.different(
                                Check.RECORDS,
                                partition + " exists only at the other cluster, and another producer wrote to it.")
                        : Difference.warning(
                                Check.TOPICS,
                                partition.topic() + " has records at the other cluster that were not migrated."))
                .filter(difference -> !skipped.contains(difference.check()))
                .distinct()
                .sorted(Comparator.comparing(Difference::severity).thenComparing(Difference::message))
                .toList();
    }

    private List<Difference> onlyHere(BackTopics.Found found) throws ExecutionException, InterruptedException {
        return withRecords(topics.here(), BackTopics.partitionsOf(found.onlyHere()))
                .map(TopicPartition::topic)
                .distinct()
                .sorted()
                .map(
                        topic -> Difference.different(
                                Check.TOPICS,
                                topic
                                        + " did not come from the other cluster, so its records do not go back. Copy them, or leave it out with --without-topics."))
                .toList();
    }

    /** Compares the configs that are set on the topics here. The defaults of the two clusters may differ. */
    private List<Difference> configs(Set<String> names) throws ExecutionException, InterruptedException {
        List<ConfigResource> resources = names.stream()
                .map(name -> new ConfigResource(ConfigResource.Type.TOPIC, name))
                .toList();
        Map<ConfigResource, KafkaFuture<Config>> theirs =
                topics.there().describeConfigs(resources).values();
        List<Difference> differences = new ArrayList<>();
        for (Map.Entry<ConfigResource, Config> topic :
                topics.here().describeConfigs(resources).all().get().entrySet()) {
            String name = topic.getKey().name();
            try {
                for (ConfigEntry entry : topic.getValue().entries()) {
                    if (entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG) {
                        compare(
                                        name,
                                        entry,
                                        Objects.requireNonNull(theirs.get(topic.getKey()))
                                                .get()
                                                .get(entry.name()))
                                .ifPresent(differences::add);
                    }
                }
            } catch (ExecutionException failed) {
                differences.add(Difference.unknown(
                        Check.CONFIGS,
                        "The configs of %s could not be read at the other cluster, which needs DESCRIBE_CONFIGS: %s"
                                .formatted(
                                        name,
                                        Quoted.ended(Objects.requireNonNullElse(failed.getCause(), failed)
                                                .getMessage()))));
            }
        }
        return differences;
    }

    private static Optional<Difference> compare(String topic, ConfigEntry here, @Nullable ConfigEntry there) {
        if (there == null) {
            return Optional.of(Difference.warning(
                    Check.CONFIGS, "Topic %s: the other cluster has no config %s.".formatted(topic, here.name())));
        }
        return Objects.equals(here.value(), there.value())
                ? Optional.empty()
                : Optional.of(Difference.different(
                        Check.CONFIGS,
                        "Topic %s: %s is %s here and %s at the other cluster."
                                .formatted(topic, here.name(), here.value(), there.value())));
    }

    private static Map<TopicPartition, List<RecordChecksum>> tails(
            Admin admin,
            Map<String, Object> settings,
            Map<TopicPartition, Long> ends,
            ToLongFunction<TopicPartition> first)
            throws ExecutionException, InterruptedException {
        return LastRecords.read(settings, tailRanges(admin, ends, first), IsolationLevel.READ_COMMITTED);
    }

    private static Map<TopicPartition, OffsetRange> tailRanges(
            Admin admin, Map<TopicPartition, Long> ends, ToLongFunction<TopicPartition> first)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, OffsetRange> ranges = new HashMap<>();
        offsets(admin, ends.keySet(), OffsetSpec.earliest(), IsolationLevel.READ_UNCOMMITTED)
                .forEach((partition, start) -> ranges.put(
                        partition,
                        OffsetRange.tail(
                                Math.max(start, first.applyAsLong(partition)), ends.getOrDefault(partition, 0L))));
        return ranges;
    }

    private static Map<TopicPartition, Long> offsets(
            Admin admin, Set<TopicPartition> partitions, OffsetSpec spec, IsolationLevel isolation)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, OffsetSpec> wanted =
                partitions.stream().collect(Collectors.toMap(partition -> partition, partition -> spec));
        return admin.listOffsets(wanted, new ListOffsetsOptions(isolation)).all().get().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, listed -> listed.getValue().offset()));
    }
}
