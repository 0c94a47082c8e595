package io.millrace.http.deleted;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.http.RequiredPermissions.onTopic;
import static io.millrace.security.access.Operation.ALTER;
import static io.millrace.security.access.Operation.DELETE;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.common.Clock;
import io.millrace.common.KeptLog;
import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RoutePermission;
import io.millrace.http.RouteTable;
import io.millrace.http.spec.Param;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.EffectiveConfigs;
import io.millrace.metadata.SoftDeletedTopic;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.SoftDeleteDecisions;
import io.millrace.metadata.controller.placement.TopicRestorePlan;
import io.millrace.metadata.runtime.RequestScope;
import io.millrace.metadata.service.TopicService;
import io.millrace.partition.logdir.KeptLogReports;
import io.millrace.service.TopicRestoreService;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Lists, restores and purges deleted topics. Thread-safe because it has no mutable state. */
public final class DeletedTopicResource {

    private static final long LAST_TIME_MS =
            Instant.parse("9999-12-31T23:59:59Z").toEpochMilli();

    private final BrokerConfig startup;
    private final ClusterView cluster;
    private final TopicService topics;
    private final TopicService dryRunTopics;
    private final KeptLogReports keptLogs;
    private final TopicRestoreService restores;
    private final Clock clock;

    public DeletedTopicResource(
            BrokerConfig startup,
            ClusterView cluster,
            TopicService topics,
            TopicService dryRunTopics,
            KeptLogReports keptLogs,
            TopicRestoreService restores,
            Clock clock) {
        this.startup = startup;
        this.cluster = cluster;
        this.topics = topics;
        this.dryRunTopics = dryRunTopics;
        this.keptLogs = keptLogs;
        this.restores = restores;
        this.clock = clock;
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
                .query(Param.text("id", "Topic ID, to purge only one of several deleted topics with the same name"))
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
        return describe(deleted);
    }

    /** Describes the topics first, because their logs are gone afterward. */
    private Future<DeletedTopics> purge(ApiRequest request) {
        String name = request.pathParameter("topic");
        Optional<TopicId> id = topicId(request);
        return dryRunTopics
                .purge(name, id)
                .map(Problems::valueOf)
                .compose(this::describe)
                .compose(RequestScope.carry(plan -> request.dryRun()
                        ? Future.succeededFuture(plan)
                        : topics.purge(name, id).map(Problems::valueOf).map(plan)));
    }

    private Future<DeletedTopics> describe(List<SoftDeletedTopic> deleted) {
        Future<Map<Integer, List<KeptLog>>> reports = deleted.stream().anyMatch(SoftDeletedTopic::logsKept)
                ? keptLogs.list()
                : Future.succeededFuture(Map.of());
        return reports.map(byBroker -> {
            Map<Integer, Map<TopicId, List<KeptLog>>> grouped = new TreeMap<>();
            byBroker.forEach((node, logs) -> grouped.put(
                    node,
                    logs.stream()
                            .collect(
                                    Collectors.groupingBy(log -> log.partition().topicId()))));
            ClusterImage image = cluster.image();
            BrokerConfig config = EffectiveConfigs.ofBroker(startup, image);
            return new DeletedTopics(deleted.stream()
                    .map(one -> {
                        Map<Integer, List<KeptLog>> ofTopic = new TreeMap<>();
                        grouped.forEach((node, logs) ->
                                ofTopic.put(node, logs.getOrDefault(one.topic().id(), List.of())));
                        return describe(config, image, one, ofTopic);
                    })
                    .toList());
        });
    }

    private DeletedTopics.Topic describe(
            BrokerConfig config, ClusterImage image, SoftDeletedTopic deleted, Map<Integer, List<KeptLog>> reports) {
        TopicRegistration topic = deleted.topic();
        TopicRestorePlan plan = TopicRestorePlan.of(
                image,
                deleted,
                topic.name(),
                reports,
                unplaced -> unplaced.withLeader(unplaced.preferredLeader(), unplaced.replicas()));
        long untilMs = deleted.restorableUntilMs() == 0
                ? clock.nowMs() + Math.min(SoftDeleteDecisions.retentionMs(config, image, topic), LAST_TIME_MS)
                : deleted.restorableUntilMs();
        return new DeletedTopics.Topic(
                topic.name(),
                image.publicId(topic.id()).toString(),
                topic.partitions().size(),
                plan.records(),
                plan.offsets(),
                Instant.ofEpochMilli(Math.min(untilMs, LAST_TIME_MS)).toString(),
                !deleted.logsKept(),
                plan.missing());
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
                    TopicRegistration topic = result.plan().topic();
                    return new RestoredTopic(
                            topic.name(),
                            cluster.image().publicId(topic.id()).toString(),
                            topic.partitions().size(),
                            result.plan().records(),
                            result.plan().offsets(),
                            restore.dryRun(),
                            result.missing(),
                            result.warnings());
                });
    }
}
