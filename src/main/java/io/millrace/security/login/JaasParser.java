package io.millrace.security.login;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses JAAS syntax. Unlike the parsers of the JDK and Kafka, it never quotes the text in an error message, because the
 * text may contain passwords. Confined to one call.
 */
public final class JaasParser {
    private static final Pattern BLANK = Pattern.compile("(?:\\s++|//[^\\r\\n]*+|/\\*.*?\\*/)*+", Pattern.DOTALL);
    private static final Pattern NAME = Pattern.compile("[\\w.$*\\x{a1}-\\x{10ffff}-]++");
    private static final Pattern FLAG = Pattern.compile("(?i:required|requisite|sufficient|optional)\\b");
    private static final Pattern QUOTED =
            Pattern.compile("\"(?:\\\\.|[^\"\\\\]++)*+\"|'(?:\\\\.|[^'\\\\]++)*+'(?=[\\s;])", Pattern.DOTALL);
    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-3][0-7]{0,2}|[4-7][0-7]?|.)", Pattern.DOTALL);
    private static final Pattern UNQUOTED = Pattern.compile("[^\\s;\"]++");

    private final String text;
    private int position;

    private JaasParser(String text) {
        this.text = text;
    }

    /**
     * Parses the value of {@code sasl.jaas.config}, which is one login module.
     *
     * @throws IllegalArgumentException with a clause that describes the error
     */
    public static JaasModule module(String text) {
        JaasParser parser = new JaasParser(text);
        JaasModule module = parser.nextModule();
        if (parser.hasMore()) {
            throw parser.expected("only one login module");
        }
        return module;
    }

    /**
     * Parses a JAAS file, and returns the login modules by section name.
     *
     * @throws IllegalArgumentException with a clause that describes the error
     */
    public static Map<String, List<JaasModule>> sections(String text) {
        JaasParser parser = new JaasParser(text);
        Map<String, List<JaasModule>> sections = new HashMap<>();
        while (parser.hasMore()) {
            String name = parser.quotedOr(NAME, "a section name, such as KafkaServer");
            List<JaasModule> modules = new ArrayList<>();
            if (sections.put(name, modules) != null) {
                throw parser.expected("only one section named " + name);
            }
            parser.require("{");
            while (!parser.accept("}")) {
                modules.add(parser.nextModule());
            }
            parser.require(";");
        }
        return sections;
    }

    private JaasModule nextModule() {
        String className = quotedOr(NAME, "the class name of a login module");
        next(FLAG, "'required' after the class name of the login module");
        Map<String, String> options = new HashMap<>();
        while (!accept(";")) {
            String name = quotedOr(NAME, "an option of the form name=\"value\", or the final ';'");
            require("=");
            options.put(name, quotedOr(UNQUOTED, "the value of an option, with both quotes"));
        }
        return new JaasModule(className, options);
    }

    private String quotedOr(Pattern unquoted, String what) {
        if (!hasMore() || !at(QUOTED).lookingAt()) {
            return next(unquoted, what);
        }
        String quoted = next(QUOTED, what);
        return ESCAPE.matcher(quoted.substring(1, quoted.length() - 1))
                .replaceAll(escape -> Matcher.quoteReplacement(unescape(escape.group(1))));
    }

    /** Follows {@link java.io.StreamTokenizer}, with which Kafka's brokers and clients read the same password. */
    private static String unescape(String sequence) {
        char first = sequence.charAt(0);
        if (first >= '0' && first <= '7') {
            return Character.toString(Integer.parseInt(sequence, 8));
        }
        int control = "abtnvfr".indexOf(first); // ASCII 7 to 13
        return control < 0 ? sequence : Character.toString(7 + control);
    }

    private String next(Pattern token, String what) {
        skipBlank();
        Matcher found = at(token);
        if (!found.lookingAt()) {
            throw expected(what);
        }
        position = found.end();
        return found.group();
    }

    private void require(String symbol) {
        if (!accept(symbol)) {
            throw expected("'" + symbol + "'");
        }
    }

    private boolean accept(String symbol) {
        boolean found = hasMore() && text.startsWith(symbol, position);
        position += found ? symbol.length() : 0;
        return found;
    }

    private boolean hasMore() {
        skipBlank();
        return position < text.length();
    }

    private void skipBlank() {
        Matcher blank = at(BLANK);
        position = blank.lookingAt() ? blank.end() : position;
    }

    private Matcher at(Pattern token) {
        return token.matcher(text).region(position, text.length());
    }

    private IllegalArgumentException expected(String what) {
        String[] lines = text.substring(0, position).split("\\R", -1);
        return new IllegalArgumentException("expected %s at line %s, column %s"
                .formatted(what, lines.length, lines[lines.length - 1].length() + 1));
    }
}
