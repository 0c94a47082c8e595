package io.millrace.feature.mirror.http;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.ALTER;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.common.Outcome;
import io.millrace.feature.mirror.compare.Difference.Check;
import io.millrace.feature.mirror.compare.Report;
import io.millrace.feature.mirror.runtime.LinkPlans;
import io.millrace.feature.mirror.runtime.MirrorService;
import io.millrace.feature.mirror.runtime.MirrorService.Reversal;
import io.millrace.feature.mirror.runtime.MirrorSource;
import io.millrace.feature.mirror.runtime.MirrorSourceException;
import io.millrace.feature.mirror.runtime.Promotion;
import io.millrace.feature.mirror.runtime.VerifyScope;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.mirror.MirrorLink;
import io.millrace.metadata.mirror.NameFilter;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Serves links to other clusters and their mirror topics. Thread-safe because its dependencies are. */
public final class MirrorResource {
    private static final String VERIFY = "mirror-verify";
    private static final String VERIFY_CUT_OVER = "mirror-verify-cut-over";
    private static final String VERIFY_SHARED = "mirror-verify-shared-records";
    private static final String REWIND_GROUPS = "mirror-rewind-groups";

    private final MirrorService mirrors;
    private final ClusterView cluster;
    private final NodeReports reports;
    private final MirrorStatus status;
    private final Optional<String> readOnly;

    public record DeletedLink(String name, boolean dryRun) {}

    /**
     * Creates the resource.
     *
     * @param patient queries brokers with a longer timeout, for requests that in turn query other clusters
     * @param readOnly the reason why changes are rejected, or empty if they are allowed
     */
    public MirrorResource(
            MirrorService mirrors,
            ClusterView cluster,
            ScatterGather nodes,
            ScatterGather patient,
            Optional<String> readOnly) {
        this.mirrors = mirrors;
        this.cluster = cluster;
        this.reports = new NodeReports(patient);
        this.readOnly = readOnly;
        this.status = new MirrorStatus(mirrors, cluster, nodes);
        reports.register(VERIFY, request -> verifyOnThisNode(request, false));
        reports.register(VERIFY_CUT_OVER, request -> verifyOnThisNode(request, true));
        reports.register(
                VERIFY_SHARED,
                request -> mirrors.reversal()
                        .verifySharedRecords(request.bodyAs(NewLink.class).toLink()));
        reports.register(
                REWIND_GROUPS,
                request -> mirrors.reversal()
                        .rewindGroups(request.bodyAs(NewLink.class).toLink()));
    }

    public void addTo(RouteTable.Builder routes) {
        String link = "/admin/mirrors/{link}";
        routes.get("/admin/mirrors", onCluster(DESCRIBE), "Lists mirror links and their replication lag")
                .handle(LinkList.class, status::ofAll);
        routes.get(link, onCluster(DESCRIBE), "Describes a mirror link, with the lag and any errors of each partition")
                .handle(LinkStatus.class, request -> status.of(known(request), request));
        routes.post(
                        "/admin/mirrors",
                        onCluster(ALTER),
                        "Creates a link that mirrors topics and groups from another cluster. dry_run returns what can and cannot be mirrored")
                .destructive()
                .handle(NewLink.class, LinkPlan.class, this::create);
        routes.patch(
                        link,
                        onCluster(ALTER),
                        "Changes the source configs, filters or throttle of a link, or pauses or resumes it")
                .dryRun()
                .handle(LinkUpdate.class, LinkSettings.class, this::update);
        routes.post(
                        link + "/verify",
                        onCluster(ALTER),
                        "Compares topics, end offsets, the last records, configs, committed offsets and ACLs with the source of a link")
                .handle(LinkVerification.Request.class, LinkVerification.class, this::verify);
        routes.post(
                        link + "/promote",
                        onCluster(ALTER),
                        "Promotes mirror topics to regular, writable topics. dry_run reports the records that are not mirrored yet")
                .destructive()
                .accepts(PromotedTopics.Request.class)
                .returns(PromotedTopics.class)
                .returns(PromotionPlan.class)
                .handleRaw(this::promote);
        routes.delete(link, onCluster(ALTER), "Deletes a link whose topics have been promoted")
                .destructive()
                .handle(DeletedLink.class, this::delete);
    }

    private String known(ApiRequest request) {
        return link(request).name();
    }

    private MirrorLink link(ApiRequest request) {
        String name = request.pathParameter("link");
        MirrorLink link = cluster.image().mirrors().links().get(name);
        if (link == null) {
            throw new RequestRejectedException(ProblemCode.LINK_NOT_FOUND, "Link '" + name + "' does not exist.");
        }
        return link;
    }

    private void rejectIfReadOnly(ApiRequest request) {
        readOnly.filter(why -> !request.dryRun()).ifPresent(why -> {
            throw new RequestRejectedException(ProblemCode.READ_ONLY, why);
        });
    }

    private Future<LinkPlan> create(ApiRequest request, NewLink body) {
        MirrorLink wanted = body.toLink();
        requireAddress(wanted);
        rejectIfReadOnly(request);
        Optional<Reversal> existing = body.existing()
                ? Optional.of(new Reversal(
                        () -> reports.run(VERIFY_SHARED, request), () -> reports.run(REWIND_GROUPS, request)))
                : Optional.empty();
        return valueOf(mirrors.link(wanted, body.rules(), body.quotas(), existing, request.dryRun()))
                .map(MirrorResource::describe);
    }

    private static void requireAddress(MirrorLink link) {
        if (link.address().isBlank()) {
            throw new RequestRejectedException(
                    ProblemCode.UNPROCESSABLE,
                    "The source configuration must include bootstrap.servers, such as kafka.example:9092.");
        }
    }

    private Future<LinkSettings> update(ApiRequest request, LinkUpdate update) {
        MirrorLink before = link(request);
        rejectIfReadOnly(request);
        requireAddress(update.apply(before));
        return valueOf(mirrors.update(before, update::apply, request.dryRun())).map(LinkSettings::of);
    }

    /** Reports an error from the source cluster or in the link's config as an error of the request. */
    private static <T> Future<T> valueOf(Future<Outcome<T>> operation) {
        return operation
                .map(Problems::valueOf)
                .recover(failed -> Future.failedFuture(
                        failed instanceof MirrorSourceException trouble
                                ? new RequestRejectedException(
                                        trouble.isInvalidConfig()
                                                ? ProblemCode.BAD_REQUEST
                                                : ProblemCode.SOURCE_TROUBLE,
                                        trouble.errorMessage())
                                : failed));
    }

    private static LinkPlan describe(LinkPlans.Plan plan) {
        List<LinkPlan.Topic> topics = new ArrayList<>();
        for (int index = 0; index < plan.found().size(); index++) {
            MirrorSource.RemoteTopic topic = plan.found().get(index);
            topics.add(new LinkPlan.Topic(
                    topic.name(),
                    topic.partitions(),
                    plan.sizes().get(topic.name()),
                    plan.truncated().get(topic.name()),
                    plan.topics().get(index) instanceof Outcome.Refused<String> refused
                            ? refused.error().message()
                            : null));
        }
        List<LinkPlan.Group> groups = plan.groups().stream()
                .sorted(Comparator.comparing(MirrorSource.RemoteGroup::id))
                .map(group -> new LinkPlan.Group(group.id(), group.kind()))
                .toList();
        return new LinkPlan(
                topics,
                groups,
                plan.users(),
                plan.configuredGroups(),
                plan.droppedConfigs(),
                plan.limits().acls().size(),
                plan.limits().quotas().size());
    }

    private Future<DeletedLink> delete(ApiRequest request) {
        String link = known(request);
        rejectIfReadOnly(request);
        return mirrors.deleteLink(link, request.dryRun())
                .map(Problems::valueOf)
                .map(new DeletedLink(link, request.dryRun()));
    }

    private Future<ApiReply> promote(ApiRequest request) {
        MirrorLink link = link(request);
        rejectIfReadOnly(request);
        PromotedTopics.Request body = request.bodyAs(PromotedTopics.Request.class);
        VerifyScope scope = scope(body, !body.now());
        if (request.dryRun()) {
            return valueOf(mirrors.promotion().plan(link.name(), scope.topics()))
                    .map(plan -> ApiReply.ok(new PromotionPlan(plan.missing(), plan.uncompared())));
        }
        Future<Outcome<Promotion.Result>> promoted = body.now()
                ? mirrors.promotion().failover(link.name(), scope, () -> reports.run(VERIFY, request))
                : mirrors.promotion().cutOver(link, scope, () -> reports.run(VERIFY_CUT_OVER, request));
        return valueOf(promoted).map(PromotedTopics::of).map(ApiReply::ok);
    }

    private Future<LinkVerification> verify(ApiRequest request, LinkVerification.Request body) {
        String link = known(request);
        VerifyScope scope = scope(new PromotedTopics.Request(body.topics(), false, body.skipChecks(), null), false);
        return mirrors.verifier()
                .verify(link, scope, () -> reports.run(VERIFY, request))
                .map(LinkVerification::of);
    }

    /** The fields of a promotion request include those of a verification request. */
    private Future<Report> verifyOnThisNode(ApiRequest request, boolean cutOver) {
        VerifyScope scope = scope(request.bodyAs(PromotedTopics.Request.class), cutOver);
        return mirrors.verifier().verifyOnThisNode(request.pathParameter("link"), scope);
    }

    private static VerifyScope scope(PromotedTopics.Request body, boolean cutOver) {
        List<String> names = body.topics();
        try {
            return new VerifyScope(
                    names.isEmpty() ? NameFilter.ALL : new NameFilter(names, List.of()),
                    Check.toSkip(body.skipChecks()),
                    cutOver,
                    cutOver ? Optional.ofNullable(body.quietMs()) : Optional.empty());
        } catch (IllegalArgumentException invalid) {
            throw new RequestRejectedException(ProblemCode.UNPROCESSABLE, String.valueOf(invalid.getMessage()));
        }
    }
}
