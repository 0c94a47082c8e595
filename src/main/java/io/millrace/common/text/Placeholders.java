package io.millrace.common.text;

import java.util.regex.Pattern;

/** Recognizes references to a secret that nothing has replaced, such as <code>${env:PASSWORD}</code>. Stateless. */
public final class Placeholders {
    private static final String ANY = "\\s*\\$\\{[\\w.-]+(:[^}]*)?}\\s*";

    /** A random password can contain these characters, so most placeholders count only as a whole or quoted value. */
    private static final Pattern UNRESOLVED =
            Pattern.compile("(^|[\"'])" + ANY + "($|[\"'])|\\$\\{(env|file|dir|directory):");

    private Placeholders() {}

    public static boolean isUnresolved(String secret) {
        return UNRESOLVED.matcher(secret).find();
    }
}
