package io.millrace.http.user;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.http.json.Doc;
import io.millrace.http.user.AclImpactChecks.Check;
import io.millrace.security.access.AclAuthorizer;
import io.millrace.security.access.AclEntry;
import io.millrace.security.access.AclSet;
import io.millrace.security.access.Caller;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourcePattern;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The permissions that an ACL change revokes, and from whom. Computed by evaluating the ACLs before and after the
 * change. Immutable.
 *
 * @param complete false if there were too many principals and patterns to evaluate them all
 * @param callerKeepsAdmin false if the caller loses the permission to change ACLs
 * @param anyAdminRemains false if the last principal who could change ACLs loses that permission
 */
record AclChangeImpact(List<Loss> losses, boolean complete, boolean callerKeepsAdmin, boolean anyAdminRemains) {
    private static final int MAX_SHOWN = 100;

    private static final Comparator<Loss> BY_PRINCIPAL = Comparator.comparing(Loss::principal)
            .thenComparing(loss -> loss.pattern().kind())
            .thenComparing(loss -> loss.pattern().name());

    /** A principal that matches no user. */
    private static final Caller UNKNOWN_PRINCIPAL = new Caller("User:", "");

    AclChangeImpact {
        losses = List.copyOf(losses);
    }

    /** The operations that a principal loses on a resource pattern. */
    record Loss(String principal, ResourcePattern pattern, List<Operation> operations) {}

    record Revoked(@JsonUnwrapped AclJson.Resource resource, String principal, List<Operation> operations) {}

    record Summary(
            List<Revoked> losses,

            @Doc("Number of principals that lose permissions")
            long affectedPrincipals,

            boolean complete,

            @Doc("Whether the caller loses the permission to manage users and ACLs")
            boolean callerLosesAdmin,

            @Doc("Whether no principal would be left that can manage users and ACLs")
            boolean noAdminRemains) {}

    /**
     * Compares the permissions before and after a change.
     *
     * @param changed the added and removed ACLs
     * @param people the principals that may be affected
     */
    static AclChangeImpact of(
            AclAuthorizer control,
            AclSet before,
            AclSet after,
            Collection<AclEntry> changed,
            Set<String> people,
            Caller caller) {
        AclAuthorizer then = control.withAcls(before);
        AclAuthorizer later = control.withAcls(after);
        Set<Check> questions = new AclImpactChecks(before, after, people, caller)
                .checksFor(changed, pattern -> isOpen(then, pattern) && !isOpen(later, pattern));
        List<Loss> losses = questions.stream()
                .limit(AclImpactChecks.MAX)
                .flatMap(question -> loss(question, then, later).stream())
                .sorted(BY_PRINCIPAL)
                .toList();
        return new AclChangeImpact(
                losses,
                questions.size() <= AclImpactChecks.MAX,
                isAdmin(later, caller) || !isAdmin(then, caller),
                hasAnyAdmin(later, people) || !hasAnyAdmin(then, people));
    }

    /** Returns whether even a principal that no ACL names is allowed an operation. */
    private static boolean isOpen(AclAuthorizer control, ResourcePattern pattern) {
        return control.of(UNKNOWN_PRINCIPAL).authorizedOperations(pattern.kind(), pattern.name()) != 0;
    }

    private static Optional<Loss> loss(Check question, AclAuthorizer before, AclAuthorizer after) {
        Caller caller = question.caller();
        ResourcePattern pattern = question.pattern();
        int gone = before.of(caller).authorizedOperations(pattern.kind(), pattern.name())
                & ~after.of(caller).authorizedOperations(pattern.kind(), pattern.name());
        if (gone == 0) {
            return Optional.empty(); // Fast path for most of the thousands of checks.
        }
        List<Operation> operations = AclJson.operations(pattern.kind()).stream()
                .filter(operation -> (gone & operation.bit()) != 0)
                .toList();
        return operations.isEmpty() ? Optional.empty() : Optional.of(new Loss(caller.principal(), pattern, operations));
    }

    /** Returns whether any of the principals may change users and ACLs. */
    static boolean hasAnyAdmin(AclAuthorizer control, Set<String> people) {
        return people.stream().anyMatch(principal -> isAdmin(control, new Caller(principal, "")));
    }

    static boolean isAdmin(AclAuthorizer control, Caller caller) {
        return control.of(caller).allowsOnCluster(Operation.ALTER);
    }

    Summary summary() {
        List<Revoked> shown = losses.stream()
                .limit(MAX_SHOWN)
                .map(loss -> new Revoked(AclJson.Resource.of(loss.pattern()), loss.principal(), loss.operations()))
                .toList();
        long affected = losses.stream().map(Loss::principal).distinct().count();
        return new Summary(shown, affected, complete, !callerKeepsAdmin, !anyAdminRemains);
    }
}
