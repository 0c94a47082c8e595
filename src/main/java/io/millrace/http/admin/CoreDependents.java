package io.millrace.http.admin;

import io.millrace.common.config.topic.TableSettings;
import io.millrace.http.CallerPermissions;
import io.millrace.http.dependents.TopicDependent;
import io.millrace.http.dependents.TopicDependent.Kind;
import io.millrace.http.dependents.TopicDependents;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.ViewImage;
import io.millrace.metadata.ViewRegistration;
import io.millrace.metadata.internaltopic.InternalTopicDefinition;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds a topic's coordinator state, its table, its views and their groups. Thread-safe because it has no mutable state. */
public final class CoreDependents implements TopicDependents.Source {
    /** The groups of each view take a request to all coordinators. */
    private static final int MAX_VIEWS_WITH_GROUPS = 100;

    private final ClusterView cluster;
    private final TopicUsage usage;

    public CoreDependents(ClusterView cluster, TopicUsage usage) {
        this.cluster = cluster;
        this.usage = usage;
    }

    @Override
    public Future<List<TopicDependent>> of(List<TopicRegistration> topics, CallerPermissions caller) {
        ViewImage views = cluster.image().views();
        List<TopicDependent> found = new ArrayList<>();
        List<Future<List<TopicDependent>>> groups = new ArrayList<>();
        for (TopicRegistration topic : topics) {
            String name = topic.name();
            InternalTopicDefinition.of(name)
                    .ifPresent(internal -> found.add(new TopicDependent(
                            name,
                            Kind.STATE,
                            name,
                            name + " holds " + internal.contents() + ".",
                            "This state will be lost.")));
            if (Boolean.parseBoolean(
                    topic.overrides().getOrDefault(TableSettings.ENABLE_KEY, "").trim())) {
                found.add(new TopicDependent(
                        name,
                        Kind.TABLE,
                        name,
                        "Table " + name
                                + " is built from the topic, and misses the records that are deleted before it reads them.",
                        "It remains until you drop it."));
            }
            for (ViewRegistration view : views.of(topic.id())) {
                if (caller.canSeeTopic(view.name())) {
                    found.add(new TopicDependent(
                            name,
                            Kind.VIEW,
                            view.name(),
                            "View " + view.name() + " reads " + name + ".",
                            "It will also be deleted."));
                    groups.add(
                            groups.size() < MAX_VIEWS_WITH_GROUPS
                                    ? usage.of(views.asTopic(view), caller).map(use -> groupsOf(view, use))
                                    : Future.succeededFuture(List.of(unknownGroups(view))));
                }
            }
        }
        return Future.all(groups)
                .map(all -> Stream.concat(found.stream(), groups.stream().flatMap(part -> part.result().stream()))
                        .toList());
    }

    private static List<TopicDependent> groupsOf(ViewRegistration view, TopicUsage.TopicUse use) {
        Stream<TopicDependent> known = use.groups().stream()
                .map(group -> group.groupId())
                .map(id -> new TopicDependent(
                        view.topic(),
                        Kind.GROUP,
                        id,
                        "Group " + id + " consumes view " + view.name() + ".",
                        "Its committed offsets for the view will be deleted."));
        return Stream.concat(
                        known, use.unresponsiveBrokers().isEmpty() ? Stream.empty() : Stream.of(unknownGroups(view)))
                .toList();
    }

    private static TopicDependent unknownGroups(ViewRegistration view) {
        return new TopicDependent(
                view.topic(),
                Kind.GROUP,
                "",
                "Not all groups of view " + view.name() + " could be listed.",
                "Their committed offsets for the view will be deleted.");
    }
}
