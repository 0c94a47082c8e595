package io.millrace.common.text;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/** Removes secrets from text: values that are known to be secret, and whatever has the form of one. Immutable. */
public final class Redaction {
    public static final String HIDDEN = "[hidden]";

    /** A shorter value would match ordinary words and numbers, and the gaps would reveal it. */
    private static final int MIN_SECRET_LENGTH = 6;

    private static final String SECRET_WORD =
            "(?:passw(?:or)?d|passphrase|secret|token|credentials?|(?:api|access|private)[._-]?key|user\\.info)";
    private static final Pattern SECRET_NAME = Pattern.compile("(?i)" + SECRET_WORD + "(?:[._-]?(?:key|id))?$");
    private static final Pattern ASSIGNMENT = Pattern.compile("(?i)(" + SECRET_WORD
            + "(?:[._-]?key)?\"?(?:\\s?=\\s?|(?<=\"):\\s?))" + "(?:\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|'[^'\\n]*+'|\\S++)");
    private static final Pattern USER_INFO = Pattern.compile("(?<=://)[^\\s\"]*@");
    private static final Pattern BARE_USER_INFO = Pattern.compile("^[^\\s/@:]+:[^\\s/]*@");
    private static final Pattern QUERY = Pattern.compile("(://[^\\s?\"]*+\\?)[^\\s\"]++");
    private static final Pattern CREDENTIAL = Pattern.compile("(?<=Bearer |Basic )[\\w.~+/=-]{16,}+"
            + "|eyJ[\\w-]{8,}+\\.[\\w-]++\\.[\\w-]*+"
            + "|-----BEGIN [A-Z ]*PRIVATE KEY-----[^-]*+");

    private final List<String> secrets;

    /** Creates a redaction that also removes these values. */
    public Redaction(Collection<String> secrets) {
        this.secrets = secrets.stream()
                .map(String::strip)
                .filter(secret -> secret.length() >= MIN_SECRET_LENGTH)
                .distinct()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
    }

    /** Returns the text without the known secrets, passwords in assignments and URLs, tokens and private keys. */
    public String apply(String text) {
        String rest = text;
        for (String secret : secrets) {
            rest = rest.replace(secret, HIDDEN);
        }
        rest = ASSIGNMENT.matcher(ofUrls(rest)).replaceAll("$1" + HIDDEN);
        return CREDENTIAL.matcher(rest).replaceAll(HIDDEN);
    }

    /** Returns the text without the user information and the query of its URLs. */
    public static String ofUrls(String text) {
        return QUERY.matcher(USER_INFO.matcher(text).replaceAll(HIDDEN + "@")).replaceAll("$1" + HIDDEN);
    }

    /** Like {@link #ofUrls}, for a single value that may lack a scheme, such as {@code ann:PASSWORD@proxy:3128}. */
    public static String ofAddress(String value) {
        return BARE_USER_INFO.matcher(ofUrls(value)).replaceFirst(HIDDEN + "@");
    }

    /** Returns whether the name of a config, property or environment variable suggests that its value is a secret. */
    public static boolean isSecretName(String name) {
        return SECRET_NAME.matcher(name).find();
    }
}
