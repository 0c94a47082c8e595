package io.millrace.feature.mirror.cli.failback;

import io.millrace.common.text.EmbeddedMessage;
import io.millrace.feature.mirror.compare.Comparisons;
import io.millrace.feature.mirror.compare.Comparisons.CommittedOffset;
import io.millrace.feature.mirror.compare.Comparisons.Direction;
import io.millrace.feature.mirror.compare.Difference;
import io.millrace.feature.mirror.compare.Difference.Check;
import io.millrace.feature.mirror.compare.OffsetRange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.ToLongBiFunction;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** Compares configs, committed offsets and ACLs for {@code mirror back --finish}. What cannot be read is unknown. Confined to its command. */
record FailbackMetadataVerifier(Admin here, Admin there) {

    /** @param translation from a committed offset here to the one at which the group resumes at the source */
    List<Difference> verify(
            FailbackTopics.Selection found,
            Map<String, Map<TopicPartition, OffsetAndMetadata>> committed,
            ToLongBiFunction<TopicPartition, Long> translation,
            Set<Check> skipped)
            throws ExecutionException, InterruptedException {
        Collection<GroupListing> groups = here.listGroups().all().get();
        Set<TopicPartition> partitions = found.partitions();
        List<Difference> differences = new ArrayList<>();
        if (!skipped.contains(Check.CONFIGS)) {
            differences.addAll(topicConfigs(found.shared().keySet()));
            differences.addAll(
                    groupConfigs(groups.stream().map(GroupListing::groupId).toList()));
        }
        for (GroupListing group : groups) {
            String id = group.groupId();
            Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>(committed.getOrDefault(id, Map.of()));
            offsets.entrySet().removeIf(offset -> offset.getValue() == null || !partitions.contains(offset.getKey()));
            if (group.type().equals(Optional.of(GroupType.SHARE))) {
                differences.add(Difference.warning(
                        Check.OFFSETS, "The offsets of share group " + id + " are not replicated back."));
            } else if (!offsets.isEmpty()) {
                if (!skipped.contains(Check.OFFSETS)) {
                    differences.addAll(offsets(id, offsets, translation));
                }
                if (group.groupState()
                        .filter(state -> state != GroupState.EMPTY && state != GroupState.DEAD)
                        .isPresent()) {
                    differences.add(
                            Difference.warning(
                                    Check.GROUPS,
                                    "Group " + id
                                            + " still has members here. The records that they consume from now on are consumed again at the source."));
                }
            }
        }
        if (!skipped.contains(Check.ACLS)) {
            differences.addAll(acls());
        }
        return differences;
    }

    private List<Difference> offsets(
            String group,
            Map<TopicPartition, OffsetAndMetadata> local,
            ToLongBiFunction<TopicPartition, Long> translation)
            throws InterruptedException {
        Map<TopicPartition, OffsetAndMetadata> source;
        try {
            source = there.listConsumerGroupOffsets(group)
                    .partitionsToOffsetAndMetadata()
                    .get();
        } catch (ExecutionException failed) {
            return List.of(Difference.unknown(
                    Check.OFFSETS,
                    "The committed offsets of group " + group + " could not be read at the source: " + reason(failed)));
        }
        List<Difference> differences = new ArrayList<>();
        local.forEach((partition, offset) -> {
            long expected = translation.applyAsLong(partition, offset.offset());
            OffsetAndMetadata actual = source.get(partition);
            CommittedOffset both = new CommittedOffset(
                    group,
                    partition.toString(),
                    offset.offset(),
                    new OffsetRange(expected, expected + 1),
                    actual == null ? null : actual.offset());
            Comparisons.committedOffset(Direction.TO_SOURCE, both, false).ifPresent(differences::add);
        });
        return List.copyOf(differences);
    }

    private List<Difference> topicConfigs(Set<String> topics) throws InterruptedException {
        Map<String, KafkaFuture<Config>> local = describe(here, ConfigResource.Type.TOPIC, topics);
        Map<String, KafkaFuture<Config>> source = describe(there, ConfigResource.Type.TOPIC, topics);
        List<Difference> differences = new ArrayList<>();
        for (String topic : topics) {
            try {
                differences.addAll(configs(
                        "Topic " + topic,
                        Objects.requireNonNull(local.get(topic)).get(),
                        Objects.requireNonNull(source.get(topic)).get()));
            } catch (ExecutionException failed) {
                differences.add(unreadable("topic " + topic, failed));
            }
        }
        return differences;
    }

    /** The source is queried only for groups that have configs here, because Kafka has group configs only since 4.0. */
    private List<Difference> groupConfigs(List<String> groups) throws InterruptedException {
        List<Difference> differences = new ArrayList<>();
        for (Map.Entry<String, KafkaFuture<Config>> group :
                describe(here, ConfigResource.Type.GROUP, groups).entrySet()) {
            try {
                Config local = group.getValue().get();
                if (!overrides(local).isEmpty()) {
                    differences.addAll(configs("Group " + group.getKey(), local, groupConfigThere(group.getKey())));
                }
            } catch (ExecutionException failed) {
                differences.add(unreadable("group " + group.getKey(), failed));
            }
        }
        return differences;
    }

    private Config groupConfigThere(String group) throws ExecutionException, InterruptedException {
        try {
            return Objects.requireNonNull(describe(there, ConfigResource.Type.GROUP, List.of(group))
                            .get(group))
                    .get();
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof UnsupportedVersionException
                    || failed.getCause() instanceof InvalidRequestException) {
                return new Config(List.of());
            }
            throw failed;
        }
    }

    /** Compares the keys that are set on either side. The defaults of the two clusters may differ. */
    private static List<Difference> configs(String subject, Config local, Config source) {
        Set<String> required = overrides(local);
        Set<String> keys = new HashSet<>(required);
        keys.addAll(overrides(source));
        Map<String, String> unsupported = required.stream()
                .filter(key -> source.get(key) == null)
                .collect(Collectors.toMap(key -> key, key -> "The source has no such config."));
        return Comparisons.configs(subject, values(local, keys), values(source, keys), required, unsupported);
    }

    private static Set<String> overrides(Config config) {
        return config.entries().stream()
                .filter(entry -> entry.source() == ConfigSource.DYNAMIC_TOPIC_CONFIG
                        || entry.source() == ConfigSource.DYNAMIC_GROUP_CONFIG)
                .map(ConfigEntry::name)
                .collect(Collectors.toSet());
    }

    private static Map<String, String> values(Config config, Set<String> keys) {
        return config.entries().stream()
                .filter(entry -> keys.contains(entry.name()) && entry.value() != null)
                .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
    }

    private static Map<String, KafkaFuture<Config>> describe(
            Admin admin, ConfigResource.Type type, Collection<String> names) {
        return admin
                .describeConfigs(names.stream()
                        .map(name -> new ConfigResource(type, name))
                        .toList())
                .values()
                .entrySet()
                .stream()
                .collect(Collectors.toMap(config -> config.getKey().name(), Map.Entry::getValue));
    }

    private static Difference unreadable(String subject, ExecutionException failed) {
        return Difference.unknown(
                Check.CONFIGS,
                "The configs of %s could not be read. This needs DESCRIBE_CONFIGS on both clusters: %s"
                        .formatted(subject, reason(failed)));
    }

    /** Without an authorizer here, the ACLs of the source were the last ones in use, and there is nothing to compare them with. */
    private List<Difference> acls() throws InterruptedException {
        try {
            Optional<Set<AclBinding>> local = aclsOf(here);
            if (local.isEmpty()) {
                return List.of();
            }
            Optional<Set<AclBinding>> source = aclsOf(there);
            if (source.isEmpty() && !local.get().isEmpty()) {
                return List.of(Difference.warning(
                        Check.ACLS,
                        "The source has no authorizer, so the ACLs of this cluster are not enforced there."));
            }
            return Comparisons.acls(Direction.TO_SOURCE, local.get(), source.orElse(Set.of()), acl -> false);
        } catch (ExecutionException failed) {
            return List.of(Difference.unknown(
                    Check.ACLS, "ACLs could not be compared. This needs DESCRIBE on both clusters: " + reason(failed)));
        }
    }

    /** Empty for a cluster without an authorizer. */
    private static Optional<Set<AclBinding>> aclsOf(Admin admin) throws ExecutionException, InterruptedException {
        try {
            return Optional.of(
                    Set.copyOf(admin.describeAcls(AclBindingFilter.ANY).values().get()));
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof SecurityDisabledException) {
                return Optional.empty();
            }
            throw failed;
        }
    }

    private static String reason(ExecutionException failed) {
        return EmbeddedMessage.asSentence(
                Objects.requireNonNullElse(failed.getCause(), failed).getMessage());
    }
}
