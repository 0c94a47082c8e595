package io.millrace.security.access;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Authorizes callers against the current ACLs. Thread-safe. Equal callers share their cached decisions. */
public final class AclAuthorizer {
    /** Authorization is disabled: every operation is allowed. */
    public static final AclAuthorizer DISABLED = new AclAuthorizer(Optional.empty(), () -> AclSet.NONE);

    /** What to tell someone who manages users while authorization is disabled. */
    public static final String DISABLED_NOTICE =
            "ACLs are disabled, so every user has every permission, including deleting topics and other users."
                    + " To enforce ACLs, restart the broker with --acls --set super.users=User:NAME.";

    private static final int MAX_CALLERS = 10_000;

    private final Optional<AccessPolicy> policy;
    private final Supplier<AclSet> acls;
    private final TopicLinks links;
    private final Map<Caller, AclAccess> accessCache = new ConcurrentHashMap<>();
    private volatile AclSet cachedAcls = AclSet.NONE;

    /**
     * Creates an authorizer.
     *
     * @param policy empty if authorization is disabled
     * @param acls supplies the current ACLs; called on every use
     */
    public AclAuthorizer(Optional<AccessPolicy> policy, Supplier<AclSet> acls) {
        this(policy, acls, TopicLinks.NONE);
    }

    /** Creates an authorizer for which the permissions on schedule topics and automatic DLQs depend on other topics. */
    public AclAuthorizer(Optional<AccessPolicy> policy, Supplier<AclSet> acls, TopicLinks links) {
        this.links = links;
        this.policy = policy;
        this.acls = acls;
    }

    /** Returns an authorizer with the same policy and different ACLs, to preview their effect. */
    public AclAuthorizer withAcls(AclSet others) {
        return new AclAuthorizer(policy, () -> others, links);
    }

    public boolean isEnabled() {
        return policy.isPresent();
    }

    /** Returns whether {@code super.users} names this principal. */
    public boolean isSuperUser(String principal) {
        return policy.filter(on -> on.superUsers().contains(principal)).isPresent();
    }

    /** Returns the permissions of a caller. */
    public Access of(Caller caller) {
        return withinScope(caller, ofPrincipal(caller));
    }

    private Access ofPrincipal(Caller caller) {
        return policy.isEmpty() ? Access.ALLOW_ALL : aclAccess(policy.get(), caller);
    }

    /** The scope of an API token applies even to super users, and while authorization is disabled. */
    private Access withinScope(Caller caller, Access access) {
        return caller.scope().isPresent()
                ? new ScopedAccess(access, caller.scope().get(), links)
                : access;
    }

    /**
     * Returns permissions for use beyond a single request: each decision uses the ACLs that are current at that time.
     */
    public Access liveAccess(Caller caller) {
        return withinScope(
                caller, liveAccessOfPrincipal(new Caller(caller.principal(), caller.host(), caller.groups())));
    }

    private Access liveAccessOfPrincipal(Caller caller) {
        return policy.isEmpty()
                ? Access.ALLOW_ALL
                : new Access() {
                    @Override
                    public int authorizedOperations(ResourceKind kind, String name) {
                        return of(caller).authorizedOperations(kind, name);
                    }

                    @Override
                    public String deniedResource(Operation operation, ResourceKind kind, String name) {
                        return of(caller).deniedResource(operation, kind, name);
                    }

                    @Override
                    public boolean allowsByResourceType(Operation operation, ResourceKind kind) {
                        return of(caller).allowsByResourceType(operation, kind);
                    }
                };
    }

    /**
     * Returns the permissions of a connection's caller.
     *
     * @param last the previous result for this caller, which is reused until the ACLs change; null on the first call
     */
    @SuppressWarnings("ReferenceEquality")
    public Access of(Caller caller, @Nullable Access last) {
        return last instanceof AclAccess ruled && ruled.acls() == acls.get() ? last : of(caller);
    }

    /** Returns an authorization decision with its reason, or empty if authorization is disabled. */
    public Optional<AuthorizationDecision> explain(Caller caller, Operation operation, ResourceKind kind, String name) {
        return policy.map(on -> aclAccess(on, caller).explain(operation, kind, name));
    }

    @SuppressWarnings(
            "ReferenceEquality") // Every change creates a new ACL set, and comparing the contents would be slow.
    private AclAccess aclAccess(AccessPolicy policy, Caller caller) {
        AclSet now = acls.get();
        AclAccess access = accessCache.get(caller);
        if (access == null || access.acls() != now) {
            if (now != cachedAcls || accessCache.size() >= MAX_CALLERS) { // Outdated entries would retain old ACL sets.
                cachedAcls = now;
                accessCache.clear();
            }
            access = new AclAccess(policy, now, caller, links);
            accessCache.put(caller, access);
        }
        return access;
    }
}
