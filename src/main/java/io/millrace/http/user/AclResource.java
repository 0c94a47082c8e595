package io.millrace.http.user;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.ALTER;
import static io.millrace.security.access.Operation.DESCRIBE;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.common.collection.TopN;
import io.millrace.http.ApiRequest;
import io.millrace.http.Page;
import io.millrace.http.PlanId;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.access.CallerHeaders;
import io.millrace.http.json.Doc;
import io.millrace.http.json.Required;
import io.millrace.http.user.AclJson.Acl;
import io.millrace.metadata.access.AccessService;
import io.millrace.security.access.AclAuthorizer;
import io.millrace.security.access.AclEntry;
import io.millrace.security.access.AclSet;
import io.millrace.security.access.RoleMember;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Serves ACLs. Thread-safe because it has no state of its own. */
final class AclResource {
    private static final int MAX_ACLS = 10_000;

    private static final Comparator<AclEntry> BY_PRINCIPAL = Comparator.comparing(AclEntry::principal)
            .thenComparing(rule -> rule.pattern().kind())
            .thenComparing(rule -> rule.pattern().name())
            .thenComparing(rule -> rule.pattern().prefixed())
            .thenComparing(AclEntry::operation)
            .thenComparing(AclEntry::host)
            .thenComparing(AclEntry::allows);

    record AclList(@JsonUnwrapped Page.Position position, List<Acl> acls) {}

    record NewAcls(@Required List<AclJson.NewAcl> acls) {}

    record AddedAcls(List<Acl> added, List<Acl> existing, AclChangeImpact.Summary effects) {}

    record RemovedAcls(
            List<Acl> removed,
            AclChangeImpact.Summary effects,
            @Doc(PlanId.FIELD) String planId) {}

    private final AccessService access;
    private final AclAuthorizer authorizer;
    private final KnownPrincipals knownPrincipals;

    /**
     * Creates the resource.
     *
     * @param access rejects changes if the broker's HTTP API is read-only
     */
    AclResource(AccessService access, AclAuthorizer authorizer, KnownPrincipals knownPrincipals) {
        this.access = access;
        this.authorizer = authorizer;
        this.knownPrincipals = knownPrincipals;
    }

    void addTo(RouteTable.Builder routes) {
        routes.get("/admin/acls", onCluster(DESCRIBE), "Lists the ACLs that match all parameters")
                .query(Page.QUERY)
                .query(AclQueryFilter.PERMISSION)
                .query(AclQueryFilter.DETAILS)
                .handleSync(AclList.class, this::list);
        routes.post(
                        "/admin/acls",
                        onCluster(ALTER),
                        "Creates ACLs. dry_run returns the new ACLs and the permissions that each principal would lose")
                .dryRun()
                .accepts(NewAcls.class)
                .handle(AddedAcls.class, this::add);
        routes.delete(
                        "/admin/acls",
                        onCluster(ALTER),
                        "Deletes the ACLs that match all parameters. dry_run returns the ACLs and the permissions that each principal would lose")
                .destructive()
                .query(PlanId.PARAMETER)
                .query(AclQueryFilter.PERMISSION)
                .query(AclQueryFilter.DETAILS)
                .handle(RemovedAcls.class, this::remove);
    }

    private AclList list(ApiRequest request) {
        requireAclsEnabled();
        AclQueryFilter filter = AclQueryFilter.of(request);
        Page page = Page.of(request);
        List<AclEntry> found = access.acls().stream().filter(filter).toList();
        List<AclEntry> first = TopN.of(found.stream(), page.end(), BY_PRINCIPAL);
        return new AclList(page.in(found), Acl.ofAll(page.of(first)));
    }

    private Future<AddedAcls> add(ApiRequest request) {
        requireAclsEnabled();
        List<AclEntry> wanted = request.bodyAs(NewAcls.class).acls().stream()
                .map(AclJson::parseAcl)
                .distinct()
                .toList();
        if (wanted.isEmpty() || wanted.size() > MAX_ACLS) {
            throw new RequestRejectedException(
                    ProblemCode.UNPROCESSABLE,
                    "A request can create 1 to " + MAX_ACLS + " ACLs, but 'acls' contains " + wanted.size() + ".");
        }
        List<AclEntry> before = access.acls();
        Set<AclEntry> known = new HashSet<>(before);
        List<AclEntry> added =
                wanted.stream().filter(rule -> !known.contains(rule)).toList();
        Set<AclEntry> after = new LinkedHashSet<>(before);
        after.addAll(added);
        AddedAcls plan = new AddedAcls(
                Acl.ofAll(added),
                Acl.ofAll(wanted.stream().filter(known::contains).toList()),
                effects(before, after, added, request).summary());
        return request.dryRun()
                ? Future.succeededFuture(plan)
                : access.add(wanted).map(Problems::valueOf).map(plan);
    }

    private Future<RemovedAcls> remove(ApiRequest request) {
        requireAclsEnabled();
        AclQueryFilter filter = AclQueryFilter.of(request);
        if (filter.matchesAll()) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_PARAMETER,
                    "This request would delete all ACLs. Specify a filter, such as principal=ann or"
                            + " resource_name=orders.");
        }
        List<AclEntry> before = access.acls();
        List<AclEntry> removed =
                before.stream().filter(filter).sorted(BY_PRINCIPAL).toList();
        String planId = PlanId.verify(request, "a matching ACL", AclJson.identities(removed));
        Set<AclEntry> planned = Set.copyOf(removed);
        AclChangeImpact.Summary effects = effects(
                        before, before.stream().filter(filter.negate()).toList(), removed, request)
                .summary();
        return request.dryRun()
                ? Future.succeededFuture(new RemovedAcls(Acl.ofAll(removed), effects, planId))
                : access.remove(List.of(rule ->
                                planned.contains(rule) && RoleMember.of(rule).isEmpty()))
                        .map(outcome -> new RemovedAcls(
                                Acl.ofAll(Problems.valueOf(outcome).get(0)), effects, planId));
    }

    private AclChangeImpact effects(
            Collection<AclEntry> before, Collection<AclEntry> after, Collection<AclEntry> changed, ApiRequest request) {
        AclSet then = index(before);
        return AclChangeImpact.of(
                authorizer, then, index(after), changed, knownPrincipals.principals(then), CallerHeaders.read(request));
    }

    private AclSet index(Collection<AclEntry> rules) {
        return access.index().with(rules);
    }

    private void requireAclsEnabled() {
        if (!access.isEnabled()) {
            throw aclsDisabledError();
        }
    }

    static RequestRejectedException aclsDisabledError() {
        return new RequestRejectedException(
                ProblemCode.NO_ACCESS_CONTROL,
                "No authorizer is configured on this broker, so all operations are allowed. To enable ACLs,"
                        + " set a super user and the authorizer on every broker: super.users=User:NAME and"
                        + " authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer.");
    }
}
