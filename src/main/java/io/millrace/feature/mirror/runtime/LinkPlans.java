package io.millrace.feature.mirror.runtime;

import static io.millrace.common.concurrent.UseCases.await;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.concurrent.UseCases.Rejection;
import io.millrace.coordinator.group.service.LogViews;
import io.millrace.feature.mirror.controller.MirrorConfigSync;
import io.millrace.feature.mirror.controller.MirrorDecisions;
import io.millrace.feature.mirror.controller.SourceTopic;
import io.millrace.feature.mirror.runtime.MirrorSource.PerGroup;
import io.millrace.feature.mirror.runtime.MirrorSource.RemoteGroup;
import io.millrace.feature.mirror.runtime.MirrorSource.RemoteTopic;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.mirror.MirrorLink;
import io.millrace.metadata.runtime.MetadataCommands;
import io.millrace.security.access.AclEntry;
import io.millrace.security.quota.QuotaChange;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Previews what a link would mirror, without changing anything. Its methods are steps of a use case. Stateless and thread-safe. */
public final class LinkPlans {
    private final OpenLinks open;
    private final ClusterView cluster;
    private final MetadataCommands metadata;
    private final MirrorDecisions decisions;
    private final RandomGenerator random;
    private final LogViews logs;

    LinkPlans(
            OpenLinks open,
            ClusterView cluster,
            MetadataCommands metadata,
            MirrorDecisions decisions,
            RandomGenerator random,
            LogViews logs) {
        this.open = open;
        this.cluster = cluster;
        this.metadata = metadata;
        this.decisions = decisions;
        this.random = random;
        this.logs = logs;
    }

    /**
     * What a link would mirror.
     *
     * @param topics the outcome for each topic: successful if it would be mirrored
     * @param sizes bytes by topic, if the source reports them
     * @param truncated by topic, the records that only this cluster has, which are truncated when mirroring starts
     * @param users the users that must be recreated here, because Kafka does not expose their credentials
     * @param configuredGroups the groups whose configs are mirrored
     * @param droppedConfigs a message for each topic or group config that is not mirrored
     */
    public record Plan(
            List<RemoteTopic> found,
            List<Outcome<String>> topics,
            Map<String, Long> sizes,
            Map<String, Long> truncated,
            List<RemoteGroup> groups,
            List<String> users,
            List<String> configuredGroups,
            List<String> droppedConfigs,
            AclsAndQuotas limits) {}

    Plan plan(MirrorLink wanted, boolean existing, AclsAndQuotas limits) {
        try (MirrorSource source = open.openForPreview(wanted)) {
            List<RemoteTopic> found = await(source.topics(wanted.topics()::matches));
            List<Outcome<String>> outcomes = await(decide(wanted, found, existing))
                    .fold(topics -> topics, error -> refused(error, found.size()));
            Future<Map<String, Long>> sizes = source.sizes(
                            found.stream().map(RemoteTopic::name).toList())
                    .otherwise(Map.of()); // Requires a permission that the rest of the plan does not.
            Future<Map<String, Long>> cut = existing
                    ? DivergentRecords.count(cluster.image(), includedTopics(outcomes), logs, source)
                    : Future.succeededFuture(Map.of());
            Future<List<RemoteGroup>> groups = source.groups();
            Future<List<String>> users = source.users();
            Future<PerGroup<Map<String, String>>> configs = source.groupConfigs(wanted.groups()::matches);
            await(Future.all(sizes, cut, groups, users, configs));
            return new Plan(
                    found,
                    outcomes,
                    sizes.result(),
                    cut.result(),
                    groups.result().stream()
                            .filter(group -> wanted.groups().matches(group.id()))
                            .toList(),
                    users.result(),
                    configs.result().found().entrySet().stream()
                            .filter(group -> !group.getValue().isEmpty())
                            .map(Map.Entry::getKey)
                            .sorted()
                            .toList(),
                    droppedConfigs(found, configs.result()),
                    limits);
        }
    }

    private List<String> droppedConfigs(List<RemoteTopic> topics, PerGroup<Map<String, String>> groups) {
        ClusterImage image = cluster.image();
        MirrorConfigSync settings = decisions.configSync();
        List<String> dropped = new ArrayList<>();
        for (RemoteTopic topic : topics) {
            if (topic.settings().isEmpty()) {
                dropped.add(MirrorTopicReconciler.unreadableConfigsMessage(topic.name()));
            }
            settings.unsupported(image, MirrorTopicReconciler.sourceTopic(topic, Set.of()), topic.explicit())
                    .forEach(config -> dropped.add(MetadataVerifier.notMirrored("Topic", topic.name(), config)));
        }
        groups.found()
                .forEach((group, configs) -> settings.unsupportedGroupConfigs(image, configs)
                        .forEach((key, error) -> dropped.add(MetadataVerifier.notMirrored(
                                "Group", group, "%s=%s (%s)".formatted(key, configs.get(key), error)))));
        groups.failed().forEach((group, error) -> dropped.add(MetadataVerifier.unreadable(group, error)));
        return dropped;
    }

    /** The topics that a reversed link would mirror. Fails if that is unknown, because a topic that is left out is not verified. */
    List<String> reversible(MirrorLink wanted, MirrorSource source) {
        List<RemoteTopic> found = await(source.topics(wanted.topics()::matches));
        return includedTopics(await(decide(wanted, found, true).compose(LocalGroups::require)));
    }

    /** Tests a link's changed config. A source that has none of its mirror topics is a different cluster. */
    void requireSameCluster(MirrorLink changed) {
        Map<String, TopicId> mirrored = MirrorDecisions.mirroringTopics(cluster.image(), changed.name()).stream()
                .collect(Collectors.toMap(TopicRegistration::name, TopicRegistration::id));
        try (MirrorSource source = open.openForPreview(changed)) {
            List<RemoteTopic> found = await(source.topics(mirrored::containsKey));
            if (!mirrored.isEmpty()
                    && found.stream().noneMatch(topic -> topic.id().equals(mirrored.get(topic.name())))) {
                throw new Rejection(
                        OperationError.Reason.INVALID_REQUEST,
                        "The cluster at %s has none of the mirrored topics, such as %s, under the same topic ID. Check the address and the permissions."
                                .formatted(changed.address(), Collections.min(mirrored.keySet())));
            }
        }
    }

    private static List<String> includedTopics(List<Outcome<String>> topics) {
        return topics.stream()
                .flatMap(topic -> topic instanceof Outcome.Done<String> done ? Stream.of(done.value()) : Stream.of())
                .toList();
    }

    private Future<Outcome<List<Outcome<String>>>> decide(
            MirrorLink wanted, List<RemoteTopic> found, boolean existing) {
        return metadata.submit(state -> {
            Decision<Outcome<MirrorLink>> linked = decisions.link(state, wanted, random);
            if (linked.reply() instanceof Outcome.Refused<MirrorLink> refused) {
                return new Decision<>(List.of(), refused(refused.error(), found.size()));
            }
            ClusterState then = state.apply(linked.changes());
            List<SourceTopic> topics = sourceTopics(found);
            List<Outcome<String>> decided =
                    decisions.mirror(then, wanted.name(), topics, existing).reply();
            return new Decision<>(
                    List.of(), existing ? decided : withoutAbsent(then.image(), wanted.name(), topics, decided));
        });
    }

    private static List<Outcome<String>> withoutAbsent(
            ClusterImage image, String link, List<SourceTopic> topics, List<Outcome<String>> decided) {
        List<Outcome<String>> coming = new ArrayList<>(decided);
        for (int index = 0; index < topics.size(); index++) {
            Optional<String> why = MirrorDecisions.skipReason(image, link, topics.get(index));
            if (why.isPresent() && decided.get(index) instanceof Outcome.Done<String>) {
                coming.set(index, Outcome.refused(OperationError.Reason.TOPIC_ALREADY_EXISTS, why.get()));
            }
        }
        return coming;
    }

    private static List<Outcome<String>> refused(OperationError operationError, int count) {
        return Collections.nCopies(count, new Outcome.Refused<>(operationError));
    }

    static List<SourceTopic> sourceTopics(List<RemoteTopic> found) {
        return found.stream()
                .map(topic -> MirrorTopicReconciler.sourceTopic(topic, Set.of()))
                .toList();
    }

    /** The ACLs and quotas of a source. Immutable. */
    public record AclsAndQuotas(List<AclEntry> acls, List<QuotaChange> quotas) {}

    /** Fetches the source's ACLs and quotas, as requested. */
    AclsAndQuotas fetchAclsAndQuotas(MirrorLink wanted, boolean rules, boolean quotas) {
        try (MirrorSource source = open.openForPreview(wanted)) {
            Future<List<AclEntry>> allowed = rules ? source.acls() : Future.succeededFuture(List.of());
            Future<List<QuotaChange>> limited = quotas ? source.quotas() : Future.succeededFuture(List.of());
            await(Future.all(allowed, limited));
            return new AclsAndQuotas(allowed.result(), limited.result());
        }
    }
}
