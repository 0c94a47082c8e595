package io.millrace.security.access;

import java.util.Set;
import java.util.stream.Collectors;

/**
 * The authorization configs that apply in addition to the ACLs. Immutable.
 *
 * @param superUsers users, groups and roles that are allowed everything, regardless of the ACLs
 * @param allowIfNoAclFound whether everyone has full access to a resource that no ACL matches
 */
public record AccessPolicy(Set<String> superUsers, boolean allowIfNoAclFound) {
    public AccessPolicy {
        superUsers = superUsers.stream().map(PrincipalParser::parse).collect(Collectors.toUnmodifiableSet());
    }
}
