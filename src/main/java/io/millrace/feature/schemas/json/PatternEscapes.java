package io.millrace.feature.schemas.json;

import com.networknt.schema.regex.RegularExpressions;
import java.util.HexFormat;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rewrites the escapes of JSON Schema's patterns, which are those of JavaScript, as RE2 and the JDK spell them. Stateless. */
final class PatternEscapes {
    private static final Pattern ESCAPE = Pattern.compile(
            "\\\\(?:u(?<high>[dD][89abAB]\\p{XDigit}{2})\\\\u(?<low>[dD][c-fC-F]\\p{XDigit}{2})"
                    + "|u(?<unit>\\p{XDigit}{4})|u\\{(?<point>\\p{XDigit}{1,6})}|(?<nul>0)(?!\\d)"
                    + "|(?<sign>[pP])(?<property>\\{[\\w=]++})|.)",
            Pattern.DOTALL);

    private PatternEscapes() {}

    static String translate(String expression) {
        return ESCAPE.matcher(expression).replaceAll(escape -> Matcher.quoteReplacement(translate(escape)));
    }

    private static String translate(MatchResult escape) {
        if (escape.group("high") != null) {
            char high = (char) HexFormat.fromHexDigits(escape.group("high"));
            char low = (char) HexFormat.fromHexDigits(escape.group("low"));
            return "\\x{" + Integer.toHexString(Character.toCodePoint(high, low)) + "}";
        }
        for (String digits : new String[] {"unit", "point", "nul"}) {
            if (escape.group(digits) != null) {
                return "\\x{" + escape.group(digits) + "}";
            }
        }
        if (escape.group("property") != null) {
            String shortForm = RegularExpressions.replaceLongformCharacterProperties("\\p" + escape.group("property"));
            return "\\" + escape.group("sign") + shortForm.substring("\\p".length());
        }
        return escape.group();
    }
}
