package io.millrace.http.admin;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;
import static io.millrace.http.RequiredPermissions.onTopic;
import static io.millrace.security.access.Operation.DELETE;
import static io.millrace.security.access.Operation.DESCRIBE;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.millrace.http.ApiRequest;
import io.millrace.http.CallerPermissions;
import io.millrace.http.PlanId;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.admin.TopicUsage.TopicUse;
import io.millrace.http.deleted.DeletedTopicDescriptions;
import io.millrace.http.deleted.DeletedTopics;
import io.millrace.http.dependents.TopicDependent;
import io.millrace.http.dependents.TopicDependents;
import io.millrace.http.dependents.TopicDependents.TopicDependentList;
import io.millrace.http.json.Doc;
import io.millrace.http.proxy.TopicViews;
import io.millrace.http.spec.Param;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.SoftDeletedTopic;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.ViewRegistration;
import io.millrace.metadata.controller.SoftDeleteDecisions.Restorable;
import io.millrace.metadata.controller.TopicSelector;
import io.millrace.metadata.service.TopicService;
import io.millrace.metadata.topic.ScheduleTopics;
import io.millrace.partition.disk.TopicSpace;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Plans and carries out the deletion of a topic. Thread-safe because it has no mutable state.
 *
 * @param dryRunTopics the dry-run service, which validates without committing
 */
public record TopicDeletionResource(
        ClusterView cluster,
        TopicService topics,
        TopicService dryRunTopics,
        TopicSpace space,
        TopicUsage usage,
        TopicDependents dependents,
        OpenTransactions transactions,
        DeletedTopicDescriptions deletedTopics) {

    /** What a deletion does, or would do. Immutable. */
    public record TopicDeletion(
            boolean dryRun,
            String topic,
            @Nullable String topicId,
            int partitions,
            @JsonInclude(NON_EMPTY) List<String> views,
            @JsonInclude(NON_EMPTY) List<String> scheduleTopics,
            @JsonInclude(NON_NULL) @Nullable TopicUse use,

            @Doc("Only in a dry run") @JsonInclude(NON_EMPTY)
            List<TopicDependent> dependents,

            @Doc("How long the topic can be restored. Absent if the deletion is permanent")
            @JsonInclude(NON_NULL)
            @Nullable
            Restorable restorable,

            @Doc("IDs of the deleted topics with the same name, which a purge erases too") @JsonInclude(NON_EMPTY)
            List<String> purgedTopicIds,

            @Doc("These topics with their records. Only in a dry run") @JsonInclude(NON_EMPTY)
            List<DeletedTopics.Topic> purgedTopics,

            @Doc("Sentences about these topics and about open transactions. Only in a dry run") @JsonInclude(NON_EMPTY)
            List<String> warnings,

            @Doc(PlanId.FIELD) String planId) {
        public TopicDeletion {
            warnings = Objects.requireNonNullElse(warnings, List.of());
        }
    }

    /** The parts of a plan that take requests to all brokers. */
    private record Effects(
            @Nullable TopicUse use,
            List<TopicDependent> dependents,
            List<DeletedTopics.Topic> purged,
            List<String> warnings) {
        static final Effects NONE = new Effects(null, List.of(), List.of(), List.of());
    }

    public void addTo(RouteTable.Builder routes) {
        routes.delete("/admin/topics/{topic}", onTopic(DELETE), "Deletes a topic and its records")
                .query(
                        Param.flag(
                                "purge",
                                "Whether to erase the records at once, so that neither the topic nor a deleted one with its name can be restored"),
                        Param.text("id", "The topic_id of the plan, so that a new topic with the name is not deleted"),
                        PlanId.PARAMETER)
                .destructive()
                .handle(TopicDeletion.class, this::delete);
        routes.get(
                        "/admin/topics/{topic}/dependents",
                        onTopic(DESCRIBE),
                        "Lists the views and their groups, tables, subjects and pending deliveries that depend on a topic")
                .handle(TopicDependentList.class, this::listDependents);
    }

    private Future<TopicDeletion> delete(ApiRequest request) {
        TopicRegistration topic = new TopicViews(cluster).topic(request);
        String id = publicId(topic);
        if (!request.queryParameter("id").orElse(id).equals(id)) {
            throw new RequestRejectedException(
                    ProblemCode.UNPROCESSABLE,
                    "Topic " + topic.name() + " was not deleted, because its ID is " + id
                            + ". It may have been created again. Review the plan of the current topic.");
        }
        CallerPermissions caller = request.permissions();
        boolean dryRun = request.dryRun();
        boolean purge = request.queryFlag("purge");
        List<String> views = cluster.image().views().of(topic.id()).stream()
                .map(ViewRegistration::name)
                .filter(caller::canSeeTopic)
                .sorted()
                .toList();
        List<String> schedules = ScheduleTopics.withTarget(cluster.image(), topic.name()).stream()
                .filter(caller::canSeeTopic)
                .toList();
        List<SoftDeletedTopic> earlier = cluster.image().deletions().restorable().values().stream()
                .filter(one -> purge && !topic.isView() && one.topic().name().equals(topic.name()))
                .sorted(SoftDeletedTopic.OLDEST_FIRST)
                .toList();
        List<String> earlierIds =
                earlier.stream().map(one -> publicId(one.topic())).sorted().toList();
        Future<Optional<Restorable>> restorable = purge ? Future.succeededFuture(Optional.empty()) : restorable(topic);
        List<String> viewIds = cluster.image().views().of(topic.id()).stream()
                .map(view -> view.id().toString())
                .sorted()
                .toList();
        Future<String> planId = restorable.map(kept -> PlanId.verify(
                request,
                "topic " + topic.name() + " or what is deleted with it",
                topic.id(),
                viewIds,
                earlierIds,
                kept.map(Restorable::remoteOnly)));
        return planId.compose(verified ->
                        (dryRun ? dryRunTopics : topics).delete(List.of(new TopicSelector.ById(topic.id())), purge))
                .map(outcomes -> Problems.valueOf(outcomes.get(0)))
                .compose(deleted -> (dryRun
                                ? effects(topic, restorable.result().isPresent(), earlier, caller)
                                : Future.succeededFuture(Effects.NONE))
                        .map(effects -> new TopicDeletion(
                                dryRun,
                                deleted.name(),
                                id,
                                deleted.partitions().size(),
                                views,
                                schedules,
                                effects.use(),
                                effects.dependents(),
                                restorable.result().orElse(null),
                                earlierIds,
                                effects.purged(),
                                effects.warnings(),
                                planId.result())));
    }

    private Future<Effects> effects(
            TopicRegistration topic, boolean restorable, List<SoftDeletedTopic> earlier, CallerPermissions caller) {
        Future<TopicUse> use = usage.of(topic, caller);
        Future<List<TopicDependent>> affected = dependentsOf(topic, restorable, caller);
        Future<DeletedTopics> purged = deletedTopics.of(earlier);
        Future<List<String>> open = transactions.warnings(topic.name(), caller);
        return Future.all(use, affected, purged, open).map(all -> {
            List<String> warnings = new ArrayList<>(open.result());
            purged.result().topics().forEach(one -> warnings.add(one.purgeWarning()));
            return new Effects(use.result(), affected.result(), purged.result().topics(), warnings);
        });
    }

    private Future<TopicDependentList> listDependents(ApiRequest request) {
        TopicRegistration topic = new TopicViews(cluster).topic(request);
        return restorable(topic)
                .compose(kept -> dependentsOf(topic, kept.isPresent(), request.permissions())
                        .map(found -> new TopicDependentList(publicId(topic), found, kept.orElse(null))));
    }

    private Future<List<TopicDependent>> dependentsOf(
            TopicRegistration topic, boolean restorable, CallerPermissions caller) {
        return dependents
                .of(List.of(topic), caller)
                .map(found -> found.stream()
                        .map(one -> restorable && one.kind() == TopicDependent.Kind.VIEW
                                ? one.withEffect("It will also be deleted, and is restored with the topic.")
                                : one)
                        .toList());
    }

    private Future<Optional<Restorable>> restorable(TopicRegistration topic) {
        return space.restorable(topic, topics.restorable(cluster, topic));
    }

    private String publicId(TopicRegistration topic) {
        return cluster.image().publicId(topic.id()).toString();
    }
}
