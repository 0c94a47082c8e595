package io.millrace.metadata.access;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.controller.security.AclDecisions;
import io.millrace.metadata.controller.security.RoleDecisions;
import io.millrace.metadata.runtime.MetadataCommands;
import io.millrace.security.access.AclAuthorizer;
import io.millrace.security.access.AclEntry;
import io.millrace.security.access.AclSet;
import io.millrace.security.access.AuthorizationDecision;
import io.millrace.security.access.Caller;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.RoleMember;
import io.millrace.security.access.Roles;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Manages ACLs and role membership. Stateless and thread-safe. */
public final class AccessService {
    private final MetadataCommands metadata;
    private final ClusterView cluster;
    private final AclAuthorizer authorizer;

    public AccessService(MetadataCommands metadata, ClusterView cluster, AclAuthorizer authorizer) {
        this.metadata = metadata;
        this.cluster = cluster;
        this.authorizer = authorizer;
    }

    /** Returns whether authorization is enabled on this broker. */
    public boolean isEnabled() {
        return authorizer.isEnabled();
    }

    public List<AclEntry> acls() {
        return index().all();
    }

    /** Returns the ACLs, indexed for authorization. */
    public AclSet index() {
        return cluster.image().security().acls();
    }

    public Roles roles() {
        return index().roles();
    }

    /** Adds ACLs, including those that grant a role, and returns how many are new. */
    public Future<Outcome<Integer>> add(List<AclEntry> acls) {
        Map<String, List<String>> given = acls.stream()
                .flatMap(rule -> RoleMember.of(rule).stream())
                .collect(groupingBy(RoleMember::role, mapping(RoleMember::member, toList())));
        return given.entrySet().stream()
                .flatMap(role -> validateMembers(role.getKey(), role.getValue()).stream())
                .findFirst()
                .<Future<Outcome<Integer>>>map(
                        operationError -> Future.succeededFuture(new Outcome.Refused<>(operationError)))
                .orElseGet(() -> metadata.submit(state -> AclDecisions.add(state, acls)));
    }

    /** Adds and removes members of a role, and returns the resulting members. */
    public Future<Outcome<Set<String>>> alterRole(String role, List<String> gets, List<String> loses) {
        return validateMembers(role, gets)
                .<Future<Outcome<Set<String>>>>map(
                        operationError -> Future.succeededFuture(new Outcome.Refused<>(operationError)))
                .orElseGet(() -> metadata.submit(state -> RoleDecisions.alter(state, role, gets, loses)));
    }

    /** Returns the reason why the members cannot be added to the role, if any. */
    private Optional<OperationError> validateMembers(String role, List<String> gets) {
        Set<String> members = new HashSet<>(roles().of(role));
        members.addAll(gets);
        return members.size() > Roles.MAX_MEMBERS
                ? Optional.of(new OperationError(
                        OperationError.Reason.INVALID_REQUEST,
                        "A role can have at most " + Roles.MAX_MEMBERS + " members, but " + role + " would have "
                                + members.size() + ". Assign the role to a group instead."))
                : Optional.empty();
    }

    /** Removes all members and ACLs of a role, and returns the removed ACLs. */
    public Future<Outcome<List<AclEntry>>> deleteRole(String role) {
        String principal = Roles.principal(role);
        Predicate<AclEntry> forRole = rule -> rule.principal().equals(principal);
        Predicate<AclEntry> givesRole = rule ->
                RoleMember.of(rule).filter(member -> member.role().equals(role)).isPresent();
        return remove(List.of(forRole, givesRole)).map(outcome -> outcome.map(taken -> taken.get(0)));
    }

    /** Removes the ACLs and role grants that match the filters, and returns the matches of each filter. */
    public Future<Outcome<List<List<AclEntry>>>> remove(List<Predicate<AclEntry>> filters) {
        return metadata.submit(state -> AclDecisions.remove(state, filters));
    }

    /** Explains the authorization decision for a caller; empty if authorization is disabled. */
    public Optional<AuthorizationDecision> explain(Caller caller, Operation operation, ResourceKind kind, String name) {
        return authorizer.explain(caller, operation, kind, name);
    }
}
