package io.millrace.http.deleted;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.http.RequiredPermissions.onTopic;
import static io.millrace.security.access.Operation.ALTER;
import static io.millrace.security.access.Operation.DELETE;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.common.TopicId;
import io.millrace.http.ApiRequest;
import io.millrace.http.PlanId;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RoutePermission;
import io.millrace.http.RouteTable;
import io.millrace.http.spec.Param;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.SoftDeletedTopic;
import io.millrace.metadata.controller.placement.TopicRestorePlan;
import io.millrace.metadata.service.TopicService;
import io.millrace.service.TopicRestoreService;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Lists, restores and purges deleted topics. Thread-safe because it has no mutable state. */
public final class DeletedTopicResource {
    private final ClusterView cluster;
    private final TopicService topics;
    private final TopicService dryRunTopics;
    private final TopicRestoreService restores;
    private final DeletedTopicDescriptions descriptions;

    public DeletedTopicResource(
            ClusterView cluster,
            TopicService topics,
            TopicService dryRunTopics,
            TopicRestoreService restores,
            DeletedTopicDescriptions descriptions) {
        this.cluster = cluster;
        this.topics = topics;
        this.dryRunTopics = dryRunTopics;
        this.restores = restores;
        this.descriptions = descriptions;
    }

    public void addTo(RouteTable.Builder routes) {
        routes.get("/admin/deleted-topics", onCluster(DESCRIBE), "Lists deleted topics that can be restored")
                .handle(DeletedTopics.class, this::list);
        routes.post("/admin/deleted-topics/{topic}/restore", onCluster(ALTER), "Restores a deleted topic")
                .query(
                        Param.text("id", "Topic ID, if several deleted topics had the same name"),
                        Param.text("as", "Name of the restored topic. Defaults to its original name"),
                        Param.flag(
                                "allow_missing",
                                "Whether to restore the topic even if some of its records are missing"))
                .destructive()
                .handle(RestoredTopic.class, this::restore);
        routes.delete(
                        "/admin/deleted-topics/{topic}",
                        onTopic(DELETE),
                        "Purges the deleted topics with a name, so that they cannot be restored")
                .query(
                        Param.text("id", "Topic ID, to purge only one of several deleted topics with the same name"),
                        PlanId.PARAMETER)
                .destructive()
                .handle(DeletedTopics.class, this::purge);
    }

    private Future<DeletedTopics> list(ApiRequest request) {
        List<SoftDeletedTopic> deleted = cluster.image().deletions().restorable().values().stream()
                .filter(one -> request.permissions()
                        .has(RoutePermission.onTopic(DESCRIBE, one.topic().name())))
                .sorted(Comparator.<SoftDeletedTopic, String>comparing(
                                one -> one.topic().name())
                        .thenComparing(SoftDeletedTopic.OLDEST_FIRST.reversed()))
                .toList();
        return descriptions.of(deleted);
    }

    /** Describes the topics first, because their logs are gone afterward. */
    private Future<DeletedTopics> purge(ApiRequest request) {
        String name = request.pathParameter("topic");
        Optional<TopicId> id = topicId(request);
        return dryRunTopics
                .purge(name, id)
                .map(Problems::valueOf)
                .compose(descriptions::of)
                .map(found -> new DeletedTopics(
                        found.topics(),
                        PlanId.verify(
                                request,
                                "a deleted topic named " + name,
                                found.topics().stream()
                                        .map(DeletedTopics.Topic::id)
                                        .sorted()
                                        .toList())))
                .compose(plan -> request.dryRun()
                        ? Future.succeededFuture(plan)
                        : topics.purge(name, id).map(Problems::valueOf).map(plan));
    }

    private static Optional<TopicId> topicId(ApiRequest request) {
        return request.queryParameter("id")
                .map(text -> TopicId.parse(text)
                        .orElseThrow(() -> new RequestRejectedException(
                                ProblemCode.UNPROCESSABLE,
                                "Invalid topic ID '" + text + "'. Use GET /admin/deleted-topics to list the IDs.")));
    }

    private Future<RestoredTopic> restore(ApiRequest request) {
        TopicRestoreService.Restore restore = new TopicRestoreService.Restore(
                request.pathParameter("topic"),
                topicId(request),
                request.queryParameter("as"),
                request.queryFlag("allow_missing"),
                request.dryRun());
        return restores.restore(request.permissions(), restore)
                .map(Problems::valueOf)
                .map(result -> {
                    TopicRestorePlan plan = result.plan();
                    return new RestoredTopic(
                            plan.topic().name(),
                            plan.publicId().toString(),
                            plan.topic().partitions().size(),
                            result.records().records(),
                            result.records().estimated(),
                            plan.views().stream()
                                    .filter(request.permissions()::canSeeTopic)
                                    .toList(),
                            plan.offsets(),
                            restore.dryRun(),
                            result.missing(),
                            result.warnings());
                });
    }
}
