package io.millrace.feature.mirror.runtime;

import io.millrace.common.text.Amounts;
import io.millrace.feature.mirror.compare.Comparisons;
import io.millrace.feature.mirror.compare.Comparisons.Direction;
import io.millrace.feature.mirror.compare.Difference;
import io.millrace.feature.mirror.compare.Difference.Check;
import io.millrace.feature.mirror.controller.MirrorConfigSync;
import io.millrace.feature.mirror.controller.SourceTopic;
import io.millrace.feature.mirror.runtime.MirrorSource.RemoteTopic;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.MirrorTopic;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.mirror.MirrorLink;
import io.millrace.metadata.mirror.NameFilter;
import io.millrace.security.access.AclEntry;
import io.millrace.security.access.AclSet;
import io.millrace.security.access.RoleMember;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Compares topics, partition counts, configs and ACLs with a source. Thread-safe because it has no state. */
final class MetadataVerifier {
    private static final String DLQ_TOPIC_KEY = "errors.deadletterqueue.topic.name";

    private final ClusterView cluster;
    private final MirrorConfigSync settings;

    MetadataVerifier(ClusterView cluster, MirrorConfigSync settings) {
        this.cluster = cluster;
        this.settings = settings;
    }

    Future<List<Difference>> verify(MirrorLink link, MirrorSource source, VerifyScope scope) {
        // After the cut-over both clusters manage their groups and ACLs on their own.
        boolean cutOver = scope.mirrored(cluster.image(), link.name()).isEmpty()
                && !UnmirroredRecordsMonitor.promoted(cluster.image(), link.name())
                        .isEmpty();
        return MirrorVerifier.all(List.of(
                // Partition counts and topic IDs are compared even if the check of topics is skipped.
                MirrorVerifier.orUnknown(
                        scope.includes(Check.TOPICS) ? Check.TOPICS : Check.RECORDS, topics(link, source, scope)),
                scope.includes(Check.CONFIGS) && !cutOver
                        ? MirrorVerifier.orUnknown(Check.CONFIGS, groupConfigs(link, source))
                        : MirrorVerifier.none(),
                scope.includes(Check.ACLS) && !cutOver ? acls(link, source) : MirrorVerifier.none()));
    }

    private Future<List<Difference>> topics(MirrorLink link, MirrorSource source, VerifyScope scope) {
        Set<String> mirrored = names(scope.mirrored(cluster.image(), link.name()));
        Set<String> linked = new HashSet<>(mirrored);
        linked.addAll(names(scope.promoted(cluster.image(), link.name())));
        return source.topics(name -> linked.contains(name)
                        || (link.topics().matches(name) && scope.topics().matches(name)))
                .compose(found -> {
                    List<Difference> differences = new ArrayList<>();
                    ClusterImage image = cluster.image();
                    found.forEach(topic -> compare(image, link, topic, differences));
                    Set<String> listed = found.stream().map(RemoteTopic::name).collect(Collectors.toSet());
                    List<String> unlisted = linked.stream()
                            .filter(name -> !listed.contains(name))
                            .toList();
                    return source.absent(unlisted).map(deleted -> {
                        for (String name : unlisted) {
                            if (!deleted.contains(name)) {
                                differences.add(
                                        Difference.unknown(
                                                Check.RECORDS,
                                                name
                                                        + " is no longer listed at the source. The link's user needs DESCRIBE and READ on it."));
                            } else if (mirrored.contains(name)) {
                                differences.add(
                                        Difference.warning(
                                                Check.TOPICS,
                                                name
                                                        + " was deleted at the source. It keeps its records here until you delete it."));
                            }
                        }
                        return differences;
                    });
                });
    }

    private static Set<String> names(List<TopicRegistration> topics) {
        return topics.stream().map(TopicRegistration::name).collect(Collectors.toSet());
    }

    private void compare(ClusterImage image, MirrorLink link, RemoteTopic there, List<Difference> differences) {
        String name = there.name();
        String leaveOut = " To continue without it, run: millrace mirror update %s --exclude-topics %s"
                .formatted(link.name(), name);
        TopicRegistration here = image.topicsByName().get(name);
        MirrorTopic state = here == null ? null : image.mirrors().topics().get(here.id());
        boolean ofLink = state != null && state.link().equals(link.name());
        if (ofLink && !Objects.requireNonNull(state).mirroring()) {
            return; // Promoted: only records that were left behind matter.
        }
        if (here == null) {
            differences.add(
                    Difference.different(Check.TOPICS, name + " exists at the source and not here." + leaveOut));
        } else if (!ofLink) {
            differences.add(Difference.different(
                    Check.TOPICS,
                    name + " exists here, but it is not a mirror of the topic at the source." + leaveOut));
        } else if (!here.id().equals(there.id())) {
            differences.add(Difference.different(
                    Check.RECORDS,
                    name + " was deleted and recreated at the source. Delete it here to mirror the new topic."));
        } else {
            Comparisons.partitionCounts(name, here.partitions().size(), there.partitions())
                    .ifPresent(differences::add);
            compareConfigs(image, here, there, differences);
        }
    }

    private void compareConfigs(
            ClusterImage image, TopicRegistration here, RemoteTopic there, List<Difference> differences) {
        if (there.settings().isEmpty()) {
            differences.add(
                    Difference.unknown(Check.CONFIGS, MirrorTopicReconciler.unreadableConfigsMessage(there.name())));
            return;
        }
        SourceTopic topic = MirrorTopicReconciler.sourceTopic(there, Set.of());
        settings.differences(image, here, topic)
                .forEach(config -> differences.add(
                        Difference.different(Check.CONFIGS, "Topic " + there.name() + ": " + config + ".")));
        settings.unsupported(image, topic, there.explicit())
                .forEach(config ->
                        differences.add(Difference.warning(Check.CONFIGS, notMirrored("Topic", there.name(), config))));
    }

    static String notMirrored(String kind, String name, String config) {
        return "%s %s: %s is not mirrored.".formatted(kind, name, config);
    }

    private Future<List<Difference>> groupConfigs(MirrorLink link, MirrorSource source) {
        return source.groupConfigs(link.groups()::matches).compose(configs -> {
            ClusterImage image = cluster.image();
            List<Difference> differences = new ArrayList<>();
            configs.failed()
                    .forEach((group, error) ->
                            differences.add(Difference.unknown(Check.CONFIGS, unreadable(group, error))));
            configs.found().forEach((group, there) -> {
                Map<String, String> here = image.dynamicConfigs().groups().getOrDefault(group, Map.of());
                differences.addAll(Comparisons.configs(
                        "Group " + group, here, there, there.keySet(), settings.unsupportedGroupConfigs(image, there)));
            });
            return unselectedDlqs(link, source, configs.found())
                    .map(differences::addAll)
                    .map(differences);
        });
    }

    /** Finds the DLQs that the link's patterns miss. One that it excludes is left behind on purpose. */
    private static Future<List<Difference>> unselectedDlqs(
            MirrorLink link, MirrorSource source, Map<String, Map<String, String>> configs) {
        NameFilter notExcluded =
                new NameFilter(NameFilter.ALL.includes(), link.topics().excludes());
        Map<String, String> groupByDlq = new TreeMap<>();
        configs.forEach((group, own) -> groupByDlq.put(own.getOrDefault(DLQ_TOPIC_KEY, ""), group));
        groupByDlq.keySet().removeIf(dlq -> dlq.isEmpty() || link.topics().matches(dlq) || !notExcluded.matches(dlq));
        if (groupByDlq.isEmpty()) {
            return MirrorVerifier.none();
        }
        return source.topics(groupByDlq::containsKey)
                .map(found -> found.stream()
                        .map(dlq -> Difference.warning(
                                Check.TOPICS,
                                "%s has the failed records of group %s, and the link does not mirror it. Add it to --topics or --exclude-topics."
                                        .formatted(dlq.name(), groupByDlq.get(dlq.name()))))
                        .toList());
    }

    static String unreadable(String group, String error) {
        return "The configs of group " + group + " could not be read. " + error;
    }

    /** A link that does not mirror ACLs needs no permission for them, and its user chose to manage them: differences are warnings. */
    private Future<List<Difference>> acls(MirrorLink link, MirrorSource source) {
        boolean synced = link.options().syncsAcls();
        Future<List<Difference>> compared = source.acls().map(found -> {
            Set<AclEntry> there = Set.copyOf(found);
            AclSet rules = cluster.image().security().acls();
            Set<AclEntry> here = new HashSet<>(rules.all());
            rules.roles()
                    .members()
                    .forEach((role, members) ->
                            members.forEach(member -> here.add(new RoleMember(role, member).toAcl())));
            if (synced) {
                return Comparisons.acls(
                        Direction.FROM_SOURCE, there, here, link.options().sourceAcls()::contains);
            }
            long missing = there.stream().filter(acl -> !here.contains(acl)).count();
            return missing == 0
                    ? List.of()
                    : List.of(Difference.warning(
                            Check.ACLS,
                            ("This cluster is missing %s of the source. To mirror them, run: millrace mirror update %s"
                                            + " --with-acls")
                                    .formatted(Amounts.count(missing, "ACL"), link.name())));
        });
        return synced
                ? MirrorVerifier.orUnknown(Check.ACLS, compared)
                : compared.otherwise(failure -> source.hasNoAuthorizer(failure)
                        ? List.of()
                        : List.of(Difference.warning(
                                Check.ACLS,
                                "ACLs are not mirrored and could not be compared. "
                                        + MirrorSourceException.messageOf(failure))));
    }
}
