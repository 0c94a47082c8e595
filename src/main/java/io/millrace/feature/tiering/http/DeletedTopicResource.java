package io.millrace.feature.tiering.http;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.ALTER;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.common.EmbeddedMessage;
import io.millrace.common.TopicId;
import io.millrace.feature.tiering.runtime.Tiering;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RoutePermission;
import io.millrace.http.RouteTable;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.RemoteLogRange;
import io.millrace.metadata.SoftDeletedTopic;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.RestoreTopic;
import io.millrace.metadata.service.TopicService;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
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
        routes.get("/admin/deleted-topics", onCluster(DESCRIBE), this::list)
                .post(
                        "/admin/deleted-topics/{topic}/restore",
                        onCluster(ALTER),
                        this::restore,
                        "id",
                        "as",
                        "dry_run",
                        "allow_missing");
    }

    private Future<ApiReply> list(ApiRequest request) {
        return topics.deleted().map(outcome -> {
            JsonArray shown = new JsonArray();
            Problems.valueOf(outcome).stream()
                    .filter(shelved -> request.permissions()
                            .has(RoutePermission.onTopic(
                                    DESCRIBE, shelved.topic().name())))
                    .sorted(Comparator.<SoftDeletedTopic, String>comparing(
                                    shelved -> shelved.topic().name())
                            .thenComparing(SoftDeletedTopic::restorableUntilMs, Comparator.reverseOrder()))
                    .map(this::toJson)
                    .forEach(shown::add);
            return ApiReply.json(new JsonObject().put("topics", shown));
        });
    }

    private JsonObject toJson(SoftDeletedTopic shelved) {
        JsonObject shown = stored(shelved.topic()).put("name", shelved.topic().name());
        return shelved.restorableUntilMs() == 0
                ? shown
                : shown.put(
                        "until",
                        Instant.ofEpochMilli(shelved.restorableUntilMs()).toString());
    }

    /**
     * Restores a topic, selected by ID if several had the name, and under a new name if the old one is in use again.
     */
    private Future<ApiReply> restore(ApiRequest request) {
        Optional<TopicId> id = request.queryParameter("id")
                .map(text -> TopicId.parse(text)
                        .orElseThrow(() -> new RequestRejectedException(
                                ProblemCode.UNPROCESSABLE,
                                "Invalid topic ID '" + text + "'. Use GET /admin/deleted-topics to list the IDs.")));
        RestoreTopic command = new RestoreTopic(request.pathParameter("topic"), id, request.queryParameter("as"));
        boolean dryRun = request.queryFlag("dry_run");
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
                            .map(restored -> ApiReply.json(stored(restored)
                                    .put("topic", restored.name())
                                    .put("dry_run", dryRun)
                                    .put("missing", new JsonArray(missing))));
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

    /** Returns what a restore recovers: each partition's offset range in remote storage. */
    private JsonObject stored(TopicRegistration topic) {
        JsonArray offsets = new JsonArray();
        long records = 0;
        for (int partition = 0; partition < topic.partitions().size(); partition++) {
            Optional<RemoteLogRange> mark =
                    cluster.image().remoteLogRange(topic.id(), partition).filter(known -> !known.isEmpty());
            if (mark.isPresent()) {
                records += mark.get().endOffset() - mark.get().startOffset();
                offsets.add(new JsonObject()
                        .put("partition", partition)
                        .put("start_offset", mark.get().startOffset())
                        .put("end_offset", mark.get().endOffset()));
            }
        }
        return new JsonObject()
                .put("id", topic.id().toString())
                .put("partitions", topic.partitions().size())
                .put("records", records)
                .put("offsets", offsets);
    }
}
