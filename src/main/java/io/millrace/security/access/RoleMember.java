package io.millrace.security.access;

import io.millrace.common.text.Whitespace;
import java.util.Optional;

/**
 * The membership of a user or group in a role. Immutable.
 *
 * <p>The Kafka protocol has no roles, so a membership is expressed as an ACL: a principal that is allowed all
 * operations on the user resource {@code Role:analyst} has that role. Any tool that creates, lists and deletes ACLs can
 * therefore manage roles too.
 *
 * @param role the role name
 * @param member a principal such as {@code User:ann} or {@code Group:ops}
 */
public record RoleMember(String role, String member) {
    private static final int MAX_LENGTH = 1_000;

    /**
     * Returns the membership that an ACL expresses, or empty if the ACL is not about a role or {@link #validate}
     * rejects it.
     */
    public static Optional<RoleMember> of(AclEntry rule) {
        return isRoleAcl(rule) && validate(rule).isEmpty()
                ? Optional.of(new RoleMember(
                        rule.pattern().name().substring(Roles.PRINCIPAL_PREFIX.length()), rule.principal()))
                : Optional.empty();
    }

    /** Validates a new ACL as a role membership and returns the error message, if any. */
    public static Optional<String> validate(AclEntry rule) {
        if (!isRoleAcl(rule)) {
            return Optional.empty();
        }
        if (rule.pattern().prefixed()
                || rule.operation() != Operation.ALL
                || !rule.allows()
                || !rule.host().equals(AclEntry.ANY_HOST)) {
            return Optional.of("Invalid role assignment: the ACL on "
                    + rule.pattern().name() + " must use a LITERAL pattern and allow ALL operations from all hosts.");
        }
        return new RoleMember(rule.pattern().name().substring(Roles.PRINCIPAL_PREFIX.length()), rule.principal())
                .validate();
    }

    private static boolean isRoleAcl(AclEntry rule) {
        return rule.pattern().kind() == ResourceKind.USER
                && rule.pattern().name().startsWith(Roles.PRINCIPAL_PREFIX);
    }

    /** Returns an error message if this membership is invalid, otherwise empty. */
    public Optional<String> validate() {
        if (role.isBlank()
                || role.length() > MAX_LENGTH
                || role.chars().anyMatch(character -> character == '*' || Character.isISOControl(character))) {
            return Optional.of("A role name must be 1 to " + MAX_LENGTH
                    + " characters long and must not contain '*' or control characters.");
        }
        if (member.equals(AclEntry.WILDCARD_PRINCIPAL)) {
            return Optional.of("A role cannot be assigned to all users. Create the ACLs for "
                    + AclEntry.WILDCARD_PRINCIPAL + " instead.");
        }
        boolean isUser = member.startsWith("User:") && member.length() > "User:".length();
        boolean isGroup =
                member.startsWith(CallerPrincipals.GROUP) && member.length() > CallerPrincipals.GROUP.length();
        return (isUser || isGroup) && member.length() <= MAX_LENGTH
                ? Optional.empty()
                : Optional.of("Cannot assign a role to '" + member
                        + "': the member must be a user or a group, such as User:ann or Group:ops, and at most "
                        + MAX_LENGTH + " characters long.");
    }

    /**
     * Returns an error message if the role must not be granted under these names. An existing membership can still be
     * revoked.
     */
    public Optional<String> validateGrant() {
        return validate().or(() -> Whitespace.validationError(role)).or(() -> PrincipalParser.validate(member));
    }

    @Override
    public String toString() {
        return member + " has the role " + role;
    }

    /** Returns the ACL that represents this membership in the Kafka protocol. */
    public AclEntry toAcl() {
        return new AclEntry(
                new ResourcePattern(ResourceKind.USER, Roles.PRINCIPAL_PREFIX + role, false),
                member,
                AclEntry.ANY_HOST,
                Operation.ALL,
                true);
    }
}
