package io.millrace.feature.tiering.http;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.ALTER;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.common.EmbeddedMessage;
import io.millrace.common.TopicId;
import io.millrace.feature.tiering.runtime.Tiering;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RoutePermission;
import io.millrace.http.RouteTable;
import io.millrace.http.spec.Param;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.SoftDeletedTopic;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.RestoreTopic;
import io.millrace.metadata.service.TopicService;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Lists and restores deleted topics whose records are still in remote storage. Thread-safe because it has no mutable
 * state.
 */
public final class DeletedTopicResource {
    private static final int MAX_NAMED = 3;

    private final ClusterView cluster;
    private final TopicService topics;
    private final TopicService tentative;
    private final Optional<Tiering> tiering;

    /** @param tentative the dry-run service, which validates without committing */
    public DeletedTopicResource(
            ClusterView cluster, TopicService topics, TopicService tentative, Optional<Tiering> tiering) {
        this.tiering = tiering;
        this.cluster = cluster;
        this.topics = topics;
        this.tentative = tentative;
    }

    public void addTo(RouteTable.Builder routes) {
        routes.get(
                        "/admin/deleted-topics",
                        onCluster(DESCRIBE),
                        "Lists deleted topics that can be restored from remote storage")
                .handle(DeletedTopics.class, this::list);
        routes.post(
                        "/admin/deleted-topics/{topic}/restore",
                        onCluster(ALTER),
                        "Restores a deleted topic from remote storage")
                .query(
                        Param.text("id", "Topic ID, if several deleted topics had the same name"),
                        Param.text("as", "Name of the restored topic. Defaults to its original name"),
                        Param.flag(
                                "allow_missing",
                                "Whether to restore the topic even if some of its objects are missing"))
                .destructive()
                .handle(RestoredTopic.class, this::restore);
    }

    private Future<DeletedTopics> list(ApiRequest request) {
        return topics.deleted()
                .map(outcome -> new DeletedTopics(Problems.valueOf(outcome).stream()
                        .filter(deleted -> request.permissions()
                                .has(RoutePermission.onTopic(
                                        DESCRIBE, deleted.topic().name())))
                        .sorted(Comparator.<SoftDeletedTopic, String>comparing(
                                        deleted -> deleted.topic().name())
                                .thenComparing(SoftDeletedTopic::restorableUntilMs, Comparator.reverseOrder()))
                        .map(this::describe)
                        .toList()));
    }

    private DeletedTopics.Topic describe(SoftDeletedTopic deleted) {
        TopicRegistration topic = deleted.topic();
        List<RemoteOffsets> offsets = remoteOffsets(topic);
        long untilMs = deleted.restorableUntilMs();
        return new DeletedTopics.Topic(
                topic.name(),
                topic.id().toString(),
                topic.partitions().size(),
                RemoteOffsets.records(offsets),
                offsets,
                untilMs == 0 ? null : Instant.ofEpochMilli(untilMs).toString());
    }

    /**
     * Restores a topic, selected by ID if several had the name, and under a new name if the old one is in use again.
     */
    private Future<RestoredTopic> restore(ApiRequest request) {
        Optional<TopicId> id = request.queryParameter("id")
                .map(text -> TopicId.parse(text)
                        .orElseThrow(() -> new RequestRejectedException(
                                ProblemCode.UNPROCESSABLE,
                                "Invalid topic ID '" + text + "'. Use GET /admin/deleted-topics to list the IDs.")));
        RestoreTopic command = new RestoreTopic(request.pathParameter("topic"), id, request.queryParameter("as"));
        boolean dryRun = request.dryRun();
        boolean allowMissing = request.queryFlag("allow_missing");
        return tentative
                .restore(command)
                .map(Problems::valueOf)
                .compose(planned -> missing(planned).compose(missing -> {
                    if (!missing.isEmpty() && !allowMissing && !dryRun) {
                        throw incomplete(missing);
                    }
                    RestoreTopic checked = new RestoreTopic(
                            request.pathParameter("topic"), Optional.of(planned.id()), request.queryParameter("as"));
                    return (dryRun
                                    ? Future.succeededFuture(planned)
                                    : topics.restore(checked).map(Problems::valueOf))
                            .map(topic -> restored(topic, dryRun, missing));
                }));
    }

    /** Records that cannot be checked count as missing. */
    private Future<List<String>> missing(TopicRegistration topic) {
        return tiering.map(store -> store.missingRecords(topic))
                .orElseGet(() -> Future.failedFuture("remote.store.bucket is not set on this broker."))
                .otherwise(failure -> List.of(
                        "Failed to check the remote objects: " + EmbeddedMessage.asClause(failure.getMessage())));
    }

    private static RequestRejectedException incomplete(List<String> missing) {
        return new RequestRejectedException(
                ProblemCode.ILLEGAL_STATE,
                "The topic was not restored, because not all of its records were found. "
                        + String.join("; ", missing.subList(0, Math.min(MAX_NAMED, missing.size())))
                        + (missing.size() > MAX_NAMED ? "; and " + (missing.size() - MAX_NAMED) + " more" : "")
                        + ". To restore the rest, pass --allow-missing (allow_missing=true).");
    }

    private RestoredTopic restored(TopicRegistration topic, boolean dryRun, List<String> missing) {
        List<RemoteOffsets> offsets = remoteOffsets(topic);
        return new RestoredTopic(
                topic.name(),
                topic.id().toString(),
                topic.partitions().size(),
                RemoteOffsets.records(offsets),
                offsets,
                dryRun,
                missing);
    }

    private List<RemoteOffsets> remoteOffsets(TopicRegistration topic) {
        return topic.partitions().stream()
                .flatMap(partition -> cluster
                        .image()
                        .remoteLogRange(topic.id(), partition.partition())
                        .filter(range -> !range.isEmpty())
                        .map(range -> new RemoteOffsets(partition.partition(), range.startOffset(), range.endOffset()))
                        .stream())
                .toList();
    }
}
