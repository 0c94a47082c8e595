package io.millrace.security.access;

import io.millrace.common.text.Blanks;
import java.util.Optional;

/**
 * A user or a group that has a role. Immutable.
 *
 * <p>Kafka's requests know no roles, but they can say it: who may do everything as the user {@code Role:analyst} has that role. So every
 * tool that makes, lists and removes rules does so with roles too.
 *
 * @param role name of the role
 * @param member as {@code User:ann} or {@code Group:ops}
 */
public record RoleMember(String role, String member) {
    private static final int MAX_LENGTH = 1_000;

    /** What a rule says about a role; empty where it is about something else, or is none that {@link #complaint} takes. */
    public static Optional<RoleMember> of(AccessRule rule) {
        return isAboutRole(rule) && complaint(rule).isEmpty()
                ? Optional.of(new RoleMember(rule.pattern().name().substring(Roles.TYPE.length()), rule.principal()))
                : Optional.empty();
    }

    /** Why nobody can have a role in the way that a new rule wants it, as a sentence. */
    public static Optional<String> complaint(AccessRule rule) {
        if (!isAboutRole(rule)) {
            return Optional.empty();
        }
        if (rule.pattern().prefixed()
                || rule.operation() != Operation.ALL
                || !rule.allows()
                || !rule.host().equals(AccessRule.ANY_HOST)) {
            return Optional.of("Invalid role assignment: the ACL on "
                    + rule.pattern().name() + " must use a LITERAL pattern and allow ALL operations from all hosts.");
        }
        return new RoleMember(rule.pattern().name().substring(Roles.TYPE.length()), rule.principal()).complaint();
    }

    private static boolean isAboutRole(AccessRule rule) {
        return rule.pattern().kind() == ResourceKind.USER
                && rule.pattern().name().startsWith(Roles.TYPE);
    }

    /** Why there can be no such member, as a sentence; empty when there can. */
    public Optional<String> complaint() {
        if (role.isBlank()
                || role.length() > MAX_LENGTH
                || role.chars().anyMatch(character -> character == '*' || Character.isISOControl(character))) {
            return Optional.of("A role name must be 1 to " + MAX_LENGTH
                    + " characters long and must not contain '*' or control characters.");
        }
        if (member.equals(AccessRule.EVERYBODY)) {
            return Optional.of("A role cannot be assigned to all users. Create the ACLs for " + AccessRule.EVERYBODY
                    + " instead.");
        }
        boolean isUser = member.startsWith("User:") && member.length() > "User:".length();
        boolean isGroup = member.startsWith(Identities.GROUP) && member.length() > Identities.GROUP.length();
        return (isUser || isGroup) && member.length() <= MAX_LENGTH
                ? Optional.empty()
                : Optional.of("Cannot assign a role to '" + member
                        + "': the member must be a user or a group, such as User:ann or Group:ops, and at most "
                        + MAX_LENGTH + " characters long.");
    }

    /** Why nobody should get the role under these names, as a sentence; who has it already can lose it. */
    public Optional<String> complaintOfGrant() {
        return complaint().or(() -> Blanks.complaint(role)).or(() -> PrincipalWords.complaint(member));
    }

    @Override
    public String toString() {
        return member + " has the role " + role;
    }

    /** The rule that says so in Kafka's requests. */
    public AccessRule asRule() {
        return new AccessRule(
                new ResourcePattern(ResourceKind.USER, Roles.TYPE + role, false),
                member,
                AccessRule.ANY_HOST,
                Operation.ALL,
                true);
    }
}
