package io.millrace.feature.queues.http.admin;

import io.millrace.feature.QueueRegistry.Settings;
import io.millrace.feature.queues.service.QueueService;
import io.millrace.http.ApiRequest;
import io.millrace.http.Page;
import io.millrace.http.PlanId;
import io.millrace.http.Problems;
import io.millrace.http.RequiredPermissions;
import io.millrace.http.RouteTable;
import io.millrace.http.spec.Param;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** Serves {@code /admin/queues}. Immutable. */
public record QueueAdminResource(QueueService queues, QueueReports reports) {
    private static final String PATH = "/admin/queues/{queue}";

    public void addTo(RouteTable.Builder routes) {
        routes.get(
                        "/admin/queues",
                        RequiredPermissions.CHECKED_BY_RESOURCE,
                        "Lists queues with the number of their jobs")
                .description("Every share group is a queue. One that consumes several topics has an entry for each.")
                .query(Page.QUERY)
                .handle(QueueList.class, request -> reports.list(Page.of(request), request.permissions()));
        routes.get(PATH, onGroup(Operation.DESCRIBE), "Describes a queue's settings and the number of its jobs")
                .handle(
                        QueueDescription.class,
                        request -> reports.describe(request.pathParameter("queue"), request.permissions()));
        routes.put(
                        PATH,
                        onGroup(Operation.ALTER_CONFIGS).and(onGroup(Operation.READ)),
                        "Creates a queue, or changes its attempts and backoff")
                .description(
                        "Creates a topic and a share group with the queue's name. An existing topic is not changed. A retry is safe.")
                .dryRun()
                .handle(QueueRequest.class, QueuePlan.class, this::create);
        routes.delete(PATH, onGroup(Operation.DELETE), "Deletes a queue with its jobs, failed jobs and configs")
                .description("The topic is kept if it was not created for the queue, or if anything else reads it.")
                .query(Param.flag("keep_topic", "Whether to keep the queue's topic in any case"), PlanId.PARAMETER)
                .destructive()
                .handle(QueuePlan.class, this::delete);
    }

    private static RequiredPermissions onGroup(Operation operation) {
        return RequiredPermissions.on(operation, ResourceKind.GROUP, "queue");
    }

    private Future<QueuePlan> create(ApiRequest request, QueueRequest body) {
        String name = request.pathParameter("queue");
        Settings settings =
                new Settings(name, Optional.ofNullable(body.attempts()), Optional.ofNullable(body.backoffMs()));
        QueueService.Create create = new QueueService.Create(settings, body.partitions(), body.replicationFactor());
        return queues.create(create, request.permissions(), request.dryRun())
                .map(Problems::valueOf)
                .map(plan -> new QueuePlan(
                        request.dryRun(),
                        name,
                        plan.changes(),
                        plan.notes(),
                        List.of(),
                        plan.changesExistingQueue(),
                        null));
    }

    private Future<QueuePlan> delete(ApiRequest request) {
        String name = request.pathParameter("queue");
        return reports.unfinishedJobs(name, request.permissions())
                .compose(notes -> queues.delete(
                                name,
                                request.queryFlag("keep_topic"),
                                request.permissions(),
                                request.dryRun(),
                                topics -> PlanId.verify(request, "queue " + name + " or one of its topics", topics))
                        .map(Problems::valueOf)
                        .map(deletion -> new QueuePlan(
                                request.dryRun(),
                                name,
                                deletion.changes(),
                                notes,
                                deletion.topics(),
                                true,
                                deletion.planId())));
    }
}
