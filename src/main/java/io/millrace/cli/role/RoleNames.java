package io.millrace.cli.role;

import io.millrace.security.access.PrincipalParser;
import io.millrace.security.access.Roles;

/** Parses role names from the command line. Stateless. */
final class RoleNames {
    private RoleNames() {}

    /** Also accepts the form used in ACLs, such as {@code role:analyst}. */
    static String parse(String typed) {
        String principal = PrincipalParser.parse(typed);
        return Roles.isRole(principal) ? principal.substring(Roles.principal("").length()) : typed;
    }
}
