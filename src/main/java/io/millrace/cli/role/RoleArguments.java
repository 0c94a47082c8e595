package io.millrace.cli.role;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.security.access.PrincipalParser;
import io.millrace.security.access.RoleMember;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Parameters;

/** The arguments that name a role and the members to add or remove. Confined to its command. */
final class RoleArguments {
    @Parameters(index = "0", paramLabel = "role", description = "Name of the role.")
    private String role = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "member",
            description = "User names, or group:NAME for a group that is assigned at authentication, for example by an"
                    + " identity provider.")
    private List<String> who = List.of();

    /** Returns the members to add. */
    List<RoleMember> membersToAdd() {
        return members(RoleMember::validateGrant);
    }

    /** Returns the members to remove. Also accepts names that are not valid for new members. */
    List<RoleMember> membersToRemove() {
        return members(RoleMember::validate);
    }

    private List<RoleMember> members(Function<RoleMember, Optional<String>> complaint) {
        List<RoleMember> members = who.stream()
                .map(name -> new RoleMember(RoleNames.parse(role), PrincipalParser.parse(name)))
                .distinct()
                .toList();
        members.stream()
                .flatMap(member -> complaint.apply(member).stream())
                .findFirst()
                .ifPresent(why -> {
                    throw CommandFailure.usage(why);
                });
        return members;
    }
}
