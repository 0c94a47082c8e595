package io.millrace.security.access;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All ACLs, indexed by resource pattern, and the role memberships. Immutable if the maps are.
 *
 * <p>A lookup examines only the ACLs for the literal name, its prefixes and the wildcard, regardless of the total
 * number of ACLs.
 *
 * @param prefixLengths the cached lengths of the prefixed patterns
 */
public record AclSet(Map<ResourcePattern, List<AclEntry>> byPattern, Roles roles, AclPrefixLengths prefixLengths) {
    public static final AclSet NONE = new AclSet(Map.of(), Roles.NONE);

    /** Creates an ACL set with role memberships. */
    public AclSet(Map<ResourcePattern, List<AclEntry>> byPattern, Roles roles) {
        this(byPattern, roles, new AclPrefixLengths());
    }

    /** Creates an ACL set without role memberships. */
    public AclSet(Map<ResourcePattern, List<AclEntry>> byPattern) {
        this(byPattern, Roles.NONE);
    }

    /** Passes each ACL that matches a resource to the consumer, regardless of its principal. */
    void forEachMatching(ResourceKind kind, String name, Consumer<AclEntry> found) {
        if (byPattern.isEmpty()) {
            return;
        }
        of(new ResourcePattern(kind, name, false)).forEach(found);
        if (!name.equals(ResourcePattern.WILDCARD)) {
            of(new ResourcePattern(kind, ResourcePattern.WILDCARD, false)).forEach(found);
        }
        for (int length : prefixLengths.lengths(kind, byPattern.keySet())) {
            if (length > name.length()) {
                return;
            }
            of(new ResourcePattern(kind, name.substring(0, length), true)).forEach(found);
        }
    }

    /** Returns the DENY ACLs that a new name needs to be as protected as a topic and its masked view. */
    public List<AclEntry> denialsToCopy(String topic, String newName) {
        List<AclEntry> copies = new ArrayList<>(missingDenials(topic, newName));
        copies.addAll(missingDenials(ResourcePattern.masked(topic), ResourcePattern.masked(newName)));
        return copies.stream().distinct().toList();
    }

    private List<AclEntry> missingDenials(String name, String newName) {
        ResourcePattern target = new ResourcePattern(ResourceKind.TOPIC, newName, false);
        List<AclEntry> kept = denials(newName);
        return denials(name).stream()
                .filter(denial -> kept.stream()
                        .noneMatch(other -> (other.principal().equals(denial.principal())
                                        || other.principal().equals(AclEntry.WILDCARD_PRINCIPAL))
                                && (other.host().equals(denial.host())
                                        || other.host().equals(AclEntry.ANY_HOST))
                                && (denial.operationMask() & ~other.operationMask()) == 0))
                .map(denial -> new AclEntry(target, denial.principal(), denial.host(), denial.operation(), false))
                .toList();
    }

    private List<AclEntry> denials(String topic) {
        List<AclEntry> matching = new ArrayList<>();
        forEachMatching(ResourceKind.TOPIC, topic, matching::add);
        return matching.stream().filter(rule -> !rule.allows()).toList();
    }

    /** Returns a set with the given ACLs and the same role memberships. */
    public AclSet with(Collection<AclEntry> rules) {
        return new AclSet(rules.stream().collect(Collectors.groupingBy(AclEntry::pattern)), roles);
    }

    /** Returns a set with the same ACLs and the given role memberships. */
    public AclSet with(Roles others) {
        return new AclSet(byPattern, others);
    }

    /** Returns the ACLs whose principal is the role. */
    public List<AclEntry> forRole(String role) {
        String principal = Roles.principal(role);
        return all().stream().filter(rule -> rule.principal().equals(principal)).toList();
    }

    /** Returns the sorted names of all roles that have members or appear in an ACL. */
    public SortedSet<String> roleNames() {
        SortedSet<String> names = new TreeSet<>(roles.members().keySet());
        all().stream()
                .map(AclEntry::principal)
                .filter(Roles::isRole)
                .forEach(principal -> names.add(principal.substring(Roles.PRINCIPAL_PREFIX.length())));
        return names;
    }

    /** Returns the ACLs with exactly this pattern. */
    public List<AclEntry> of(ResourcePattern pattern) {
        return byPattern.getOrDefault(pattern, List.of());
    }

    /** Returns all ACLs and the role memberships as ACLs, in no particular order. */
    public List<AclEntry> allWithRoles() {
        return Stream.concat(all().stream(), roles.toAcls().stream()).toList();
    }

    /** Returns all ACLs, in no particular order. */
    public List<AclEntry> all() {
        List<AclEntry> all = new ArrayList<>();
        byPattern.values().forEach((Collection<AclEntry> rules) -> all.addAll(rules));
        return all;
    }
}
