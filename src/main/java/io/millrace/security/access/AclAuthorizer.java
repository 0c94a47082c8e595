package io.millrace.security.access;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Authorizes callers against the current ACLs. Thread-safe. Equal callers share their cached decisions. */
public final class AclAuthorizer {
    /** Authorization is disabled: every operation is allowed. */
    public static final AclAuthorizer OFF = new AclAuthorizer(Optional.empty(), () -> AclSet.NONE);

    private static final int MAX_CALLERS = 10_000;

    private final Optional<AccessPolicy> policy;
    private final Supplier<AclSet> rules;
    private final Map<Caller, AclAccess> known = new ConcurrentHashMap<>();

    /**
     * Creates an authorizer.
     *
     * @param policy empty if authorization is disabled
     * @param rules supplies the current ACLs; called on every use
     */
    public AclAuthorizer(Optional<AccessPolicy> policy, Supplier<AclSet> rules) {
        this.policy = policy;
        this.rules = rules;
    }

    /** Returns an authorizer with the same policy and different ACLs, to preview their effect. */
    public AclAuthorizer supposing(AclSet others) {
        return new AclAuthorizer(policy, () -> others);
    }

    public boolean isOn() {
        return policy.isPresent();
    }

    /** Returns the permissions of a caller. */
    public Access of(Caller caller) {
        return policy.isEmpty() ? Access.EVERYTHING : ruled(policy.get(), caller);
    }

    /**
     * Returns permissions for use beyond a single request: each decision uses the ACLs that are current at that time.
     */
    public Access ofMoment(Caller caller) {
        return policy.isEmpty()
                ? Access.EVERYTHING
                : new Access() {
                    @Override
                    public int operationsOn(ResourceKind kind, String name) {
                        return of(caller).operationsOn(kind, name);
                    }

                    @Override
                    public boolean allowsSomewhere(Operation operation, ResourceKind kind) {
                        return of(caller).allowsSomewhere(operation, kind);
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
        return last instanceof AclAccess ruled && ruled.rules() == rules.get() ? last : of(caller);
    }

    /** Returns an authorization decision with its reason, or empty if authorization is disabled. */
    public Optional<AuthorizationDecision> explain(Caller caller, Operation operation, ResourceKind kind, String name) {
        return policy.map(on -> ruled(on, caller).explain(operation, kind, name));
    }

    @SuppressWarnings(
            "ReferenceEquality") // Every change creates a new ACL set, and comparing the contents would be slow.
    private AclAccess ruled(AccessPolicy policy, Caller caller) {
        AclSet now = rules.get();
        AclAccess access = known.get(caller);
        if (access == null || access.rules() != now) {
            if (known.size() >= MAX_CALLERS) {
                known.clear();
            }
            access = new AclAccess(policy, now, caller);
            known.put(caller, access);
        }
        return access;
    }
}
