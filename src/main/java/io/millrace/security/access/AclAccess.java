package io.millrace.security.access;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToIntFunction;

/**
 * The permissions that the ACLs grant to one caller. Decisions are cached, because requests keep naming the same few
 * topics. The owner must create a new instance when the ACLs change.
 */
public final class AclAccess implements Access {
    /**
     * The maximum number of cached decisions per resource type. Beyond it the cache is cleared, so arbitrary names
     * cannot exhaust memory.
     */
    private static final int MAX_CACHED_DECISIONS = 10_000;

    private final AccessPolicy policy;
    private final AclSet acls;
    private final Caller caller;
    private final TopicLinks links;
    private final CallerPrincipals callerPrincipals;
    private final boolean isSuperUser;
    private final ToIntFunction<String> grantedOnTopic = this::grantedByAcls;
    private final Map<ResourceKind, Map<String, Integer>> decisionCache = new EnumMap<>(ResourceKind.class);

    public AclAccess(AccessPolicy policy, AclSet acls, Caller caller) {
        this(policy, acls, caller, TopicLinks.NONE);
    }

    /** Creates permissions in which WRITE on a schedule topic requires WRITE on its target, and {@link SourceLimit} applies. */
    public AclAccess(AccessPolicy policy, AclSet acls, Caller caller, TopicLinks links) {
        this.links = links;
        this.policy = policy;
        this.acls = acls;
        this.caller = caller;
        this.callerPrincipals = CallerPrincipals.of(caller, acls.roles());
        this.isSuperUser = callerPrincipals.intersects(policy.superUsers());
        for (ResourceKind kind : ResourceKind.values()) {
            decisionCache.put(kind, new ConcurrentHashMap<>(2));
        }
    }

    /** Returns the ACLs on which the decisions are based. */
    public AclSet acls() {
        return acls;
    }

    public boolean isSuperUser() {
        return isSuperUser;
    }

    public Caller caller() {
        return caller;
    }

    @Override
    public int authorizedOperations(ResourceKind kind, String name) {
        if (isSuperUser) {
            return Operation.ALL_MASK;
        }
        int granted = grantedByAcls(kind, name) & dlqLimit(kind, name);
        return isTargetDenied(kind, name, granted) ? granted & ~Operation.WRITE.bit() : granted;
    }

    /** Returns whether the caller may describe all sources of an automatic DLQ. True for any other topic. */
    public boolean describesSourcesOf(String topic) {
        return isSuperUser || SourceLimit.of(links, ResourceKind.TOPIC, topic, grantedOnTopic) != 0;
    }

    /** The name of an automatic DLQ would reveal its group, so it is hidden with that group, as it is with its sources. */
    private int dlqLimit(ResourceKind kind, String name) {
        if (kind == ResourceKind.TOPIC) {
            for (String group :
                    links.groupsOf(ResourcePattern.maskedTopic(kind, name).orElse(name))) {
                if ((grantedByAcls(ResourceKind.GROUP, group) & Operation.DESCRIBE.bit()) == 0) {
                    return 0;
                }
            }
        }
        return SourceLimit.of(links, kind, name, grantedOnTopic);
    }

    /** Not cached, because topics are created and deleted while the ACLs stay the same. */
    private boolean isTargetDenied(ResourceKind kind, String name, int granted) {
        if (kind != ResourceKind.TOPIC || (granted & Operation.WRITE.bit()) == 0) {
            return false;
        }
        String target = links.targetOf(name);
        return !target.isEmpty() && (grantedByAcls(kind, target) & Operation.WRITE.bit()) == 0;
    }

    @Override
    public String deniedResource(Operation operation, ResourceKind kind, String name) {
        if (operation == Operation.READ && !isSuperUser && (grantedByAcls(kind, name) & operation.bit()) != 0) {
            return dlqLimit(kind, name) == 0 ? name : SourceLimit.unreadableSource(links, kind, name, grantedOnTopic);
        }
        return operation == Operation.WRITE && !isSuperUser && isTargetDenied(kind, name, grantedByAcls(kind, name))
                ? links.targetOf(name)
                : name;
    }

    private int grantedByAcls(String topic) {
        return grantedByAcls(ResourceKind.TOPIC, topic);
    }

    private int grantedByAcls(ResourceKind kind, String name) {
        Map<String, Integer> known = decisionCache.getOrDefault(kind, Map.of());
        Integer answer = known.get(name);
        if (answer != null) {
            return answer;
        }
        int found = decide(kind, name);
        if (known.size() >= MAX_CACHED_DECISIONS) {
            known.clear();
        }
        known.put(name, found);
        return found;
    }

    private int decide(ResourceKind kind, String name) {
        Tally tally = new Tally();
        Optional<String> whole = ResourcePattern.maskedTopic(kind, name);
        if (whole.isPresent()) {
            matchingAcls(kind, name).forEach(tally::count);
            return ((tally.allowed & ~tally.denied) | grantedByAcls(kind, whole.get())) & Operation.READ.bit();
        }
        acls.forEachMatching(kind, name, tally::count);
        return tally.hasAcl || !policy.allowIfNoAclFound() ? tally.allowed & ~tally.denied : Operation.ALL_MASK;
    }

    /**
     * Returns the ACLs that match a resource. A masked view matches only ACLs that name it explicitly: a principal that
     * can read every topic does not need it.
     */
    private List<AclEntry> matchingAcls(ResourceKind kind, String name) {
        boolean isMasked = ResourcePattern.maskedTopic(kind, name).isPresent();
        List<AclEntry> about = new ArrayList<>();
        acls.forEachMatching(kind, name, rule -> {
            if (!isMasked || rule.pattern().isMasked()) {
                about.add(rule);
            }
        });
        return about;
    }

    /** The combined effect of the ACLs on one resource. */
    private final class Tally {
        private boolean hasAcl;
        private int allowed;
        private int denied;

        void count(AclEntry rule) {
            hasAcl = true;
            if (rule.appliesTo(callerPrincipals)) {
                if (rule.allows()) {
                    allowed |= rule.operationMask();
                } else {
                    denied |= rule.operationMask();
                }
            }
        }
    }

    /** Returns the decision with its reason. */
    public AuthorizationDecision explain(Operation operation, ResourceKind kind, String name) {
        if (isSuperUser) {
            return new AuthorizationDecision(true, AuthorizationDecision.Reason.SUPER_USER, List.of());
        }
        if ((grantedByAcls(kind, name) & ~dlqLimit(kind, name) & operation.bit()) != 0) {
            return new AuthorizationDecision(false, AuthorizationDecision.Reason.DLQ_SOURCE, List.of());
        }
        if (!deniedResource(operation, kind, name).equals(name)) {
            return new AuthorizationDecision(false, AuthorizationDecision.Reason.SCHEDULE_TARGET, List.of());
        }
        Optional<AuthorizationDecision> whole =
                ResourcePattern.maskedTopic(kind, name).map(topic -> explain(operation, kind, topic));
        if (whole.isPresent() && (whole.get().allowed() || operation != Operation.READ)) {
            return whole.get();
        }
        List<AclEntry> about = matchingAcls(kind, name);
        if (about.isEmpty()) {
            return new AuthorizationDecision(
                    whole.isEmpty() && policy.allowIfNoAclFound(), AuthorizationDecision.Reason.NO_RULES, List.of());
        }
        List<AclEntry> deciding = about.stream()
                .filter(rule -> rule.appliesTo(callerPrincipals) && (rule.operationMask() & operation.bit()) != 0)
                .toList();
        List<AclEntry> refusing =
                deciding.stream().filter(rule -> !rule.allows()).toList();
        if (!refusing.isEmpty()) {
            return new AuthorizationDecision(false, AuthorizationDecision.Reason.RULE, refusing);
        }
        return deciding.isEmpty()
                ? new AuthorizationDecision(false, AuthorizationDecision.Reason.NO_MATCH, about)
                : new AuthorizationDecision(true, AuthorizationDecision.Reason.RULE, deciding);
    }

    @Override
    public boolean allowsByResourceType(Operation operation, ResourceKind kind) {
        // Probing a name without ACLs covers super users and clusters that allow access if no ACL is found.
        return allows(operation, kind, "hardcode")
                || new AllowedResourceSearch(acls, callerPrincipals, operation, kind).anyAllowed();
    }
}
