package io.millrace.feature.mirror.source;

import io.millrace.common.TopicPartition;
import io.millrace.feature.mirror.compare.FailbackProgressGroup;
import io.millrace.feature.mirror.runtime.MirrorSource.PerGroup;
import io.millrace.feature.mirror.runtime.MirrorSource.RemoteGroup;
import io.millrace.feature.mirror.runtime.MirrorSource.RemoteOffset;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConfigResourcesOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsResult;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsResult;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** Requests about the groups of a source cluster. A group that fails does not fail the others. Thread-safe because it has no state. */
final class SourceGroups {
    private static final int GROUPS_PER_REQUEST = 500;

    private final SourceAdmin admin;
    private final String address;

    SourceGroups(SourceAdmin admin, String address) {
        this.admin = admin;
        this.address = address;
    }

    private Future<List<GroupListing>> listings() {
        return admin.call(client -> client.listGroups().all())
                .map(groups -> groups.stream()
                        .filter(group -> !group.groupId().equals(FailbackProgressGroup.ID))
                        .toList());
    }

    Future<List<RemoteGroup>> list() {
        return listings()
                .map(groups -> groups.stream()
                        .map(group -> new RemoteGroup(
                                group.groupId(),
                                group.type()
                                        .map(type -> type.toString().toLowerCase(Locale.ROOT))
                                        .orElse("classic"),
                                group.groupState()
                                        .filter(state -> state != GroupState.UNKNOWN)
                                        .map(state -> state != GroupState.EMPTY && state != GroupState.DEAD)))
                        .toList());
    }

    Future<PerGroup<Map<TopicPartition, RemoteOffset>>> offsets(List<RemoteGroup> groups) {
        PerGroup<Map<TopicPartition, RemoteOffset>> all = empty();
        return collect(ids(groups, group -> !group.isShare()), "DESCRIBE", some -> committed(some, false), all)
                .compose(done -> collect(ids(groups, RemoteGroup::isShare), "DESCRIBE", this::shareStarts, all));
    }

    Future<Map<TopicPartition, RemoteOffset>> failbackProgress() {
        return committed(List.of(FailbackProgressGroup.ID), true)
                .compose(results -> Objects.requireNonNull(results.get(FailbackProgressGroup.ID))
                        .recover(failure -> {
                            Throwable cause = SourceErrors.cause(failure);
                            return cause instanceof GroupAuthorizationException
                                            || cause instanceof GroupIdNotFoundException
                                    ? Future.succeededFuture(Map.of())
                                    : Future.failedFuture(SourceErrors.toException(address, cause));
                        }));
    }

    private Future<Map<String, Future<Map<TopicPartition, RemoteOffset>>>> committed(
            List<String> groups, boolean stable) {
        return admin.callEach(client -> {
            ListConsumerGroupOffsetsResult result = client.listConsumerGroupOffsets(
                    each(groups, group -> new ListConsumerGroupOffsetsSpec()),
                    new ListConsumerGroupOffsetsOptions().requireStable(stable));
            return each(
                    groups,
                    group -> result.partitionsToOffsetAndMetadata(group)
                            .thenApply(offsets -> toOffsets(
                                    offsets,
                                    offset -> new RemoteOffset(
                                            offset.offset(),
                                            offset.leaderEpoch().orElse(-1),
                                            offset.metadata()))));
        });
    }

    private Future<Map<String, Future<Map<TopicPartition, RemoteOffset>>>> shareStarts(List<String> groups) {
        return admin.callEach(client -> {
            ListShareGroupOffsetsResult result =
                    client.listShareGroupOffsets(each(groups, group -> new ListShareGroupOffsetsSpec()));
            return each(
                    groups,
                    group -> result.partitionsToOffsetInfo(group)
                            .thenApply(offsets -> toOffsets(
                                    offsets,
                                    offset -> new RemoteOffset(
                                            offset.startOffset(),
                                            -1,
                                            "",
                                            offset.lag().orElse(-1L)))));
        });
    }

    private static <T> Map<TopicPartition, RemoteOffset> toOffsets(
            Map<org.apache.kafka.common.TopicPartition, T> offsets, Function<T, RemoteOffset> convert) {
        Map<TopicPartition, RemoteOffset> positions = new HashMap<>();
        offsets.forEach((partition, offset) -> {
            if (offset != null) {
                positions.put(SourceAdmin.fromKafka(partition), convert.apply(offset));
            }
        });
        positions.values().removeIf(position -> position.offset() < 0);
        return positions;
    }

    Future<PerGroup<Boolean>> active(List<RemoteGroup> groups) {
        PerGroup<Boolean> all = empty();
        groups.forEach(group -> group.active().ifPresent(active -> all.found().put(group.id(), active)));
        return collect(
                ids(groups, group -> group.active().isEmpty()),
                "DESCRIBE",
                some -> admin.callEach(client ->
                        client.describeConsumerGroups(some).describedGroups().entrySet().stream()
                                .collect(Collectors.toMap(
                                        Map.Entry::getKey,
                                        entry -> entry.getValue()
                                                .thenApply(group ->
                                                        !group.members().isEmpty())))),
                all);
    }

    /** Group configs exist since Kafka 4.0. A source that does not even list the types of its groups is not sent the request. */
    Future<PerGroup<Map<String, String>>> configs(Predicate<String> names) {
        return listings()
                .compose(groups -> configured().compose(configured -> {
                    List<String> ids = Stream.concat(
                                    groups.stream()
                                            .filter(group -> group.type().isPresent())
                                            .map(GroupListing::groupId),
                                    configured.stream())
                            .filter(names)
                            .distinct()
                            .toList();
                    return collect(ids, "DESCRIBE_CONFIGS", this::overrides, empty());
                }));
    }

    /** Finds groups that have configs and do not exist yet. It needs Kafka 4.1 and DESCRIBE_CONFIGS on the cluster. */
    private Future<List<String>> configured() {
        return admin.call(client -> client.listConfigResources(
                                Set.of(ConfigResource.Type.GROUP), new ListConfigResourcesOptions())
                        .all())
                .map(resources -> resources.stream().map(ConfigResource::name).toList())
                .recover(failure -> {
                    Throwable cause = SourceErrors.cause(Objects.requireNonNullElse(failure.getCause(), failure));
                    return isUnsupported(cause) || cause instanceof AuthorizationException
                            ? Future.succeededFuture(List.of())
                            : Future.failedFuture(failure);
                });
    }

    private Future<Map<String, Future<Map<String, String>>>> overrides(List<String> groups) {
        return admin.configs(ConfigResource.Type.GROUP, groups).map(results -> {
            Map<String, Future<Map<String, String>>> overrides = new HashMap<>();
            results.forEach((group, result) -> overrides.put(
                    group,
                    result.map(SourceGroups::overridesIn)
                            .recover(failure -> isUnsupported(SourceErrors.cause(failure))
                                    ? Future.succeededFuture(Map.of())
                                    : Future.failedFuture(failure))));
            return overrides;
        });
    }

    private static Map<String, String> overridesIn(Config config) {
        return config.entries().stream()
                .filter(entry ->
                        entry.source() == ConfigEntry.ConfigSource.DYNAMIC_GROUP_CONFIG && entry.value() != null)
                .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
    }

    private static boolean isUnsupported(Throwable cause) {
        return cause instanceof UnsupportedVersionException || cause instanceof InvalidRequestException;
    }

    /**
     * Sends requests sequentially, each for a subset of the groups, and adds the results to {@code all}. A group that
     * was deleted in the meantime has no result.
     *
     * @param permission the permission that the link's user needs on a group
     */
    private <T> Future<PerGroup<T>> collect(
            List<String> groups,
            String permission,
            Function<List<String>, Future<Map<String, Future<T>>>> request,
            PerGroup<T> all) {
        Future<PerGroup<T>> sent = Future.succeededFuture(all);
        for (int from = 0; from < groups.size(); from += GROUPS_PER_REQUEST) {
            List<String> some = groups.subList(from, Math.min(groups.size(), from + GROUPS_PER_REQUEST));
            sent = sent.compose(before -> request.apply(some)).map(results -> {
                results.forEach((group, result) -> add(group, result, permission, all));
                return all;
            });
        }
        return sent;
    }

    private <T> void add(String group, Future<T> result, String permission, PerGroup<T> all) {
        if (result.succeeded()) {
            all.found().put(group, result.result());
            return;
        }
        Throwable cause = SourceErrors.cause(result.cause());
        if (cause instanceof GroupAuthorizationException) {
            all.failed().put(group, "The link's user needs %s on the group at the source.".formatted(permission));
        } else if (!(cause instanceof GroupIdNotFoundException)) {
            all.failed().put(group, SourceErrors.message(address, cause));
        }
    }

    private static <T> PerGroup<T> empty() {
        return new PerGroup<>(new HashMap<>(), new TreeMap<>());
    }

    private static List<String> ids(List<RemoteGroup> groups, Predicate<RemoteGroup> filter) {
        return groups.stream().filter(filter).map(RemoteGroup::id).toList();
    }

    private static <T> Map<String, T> each(List<String> groups, Function<String, T> value) {
        return groups.stream().distinct().collect(Collectors.toMap(group -> group, value));
    }
}
