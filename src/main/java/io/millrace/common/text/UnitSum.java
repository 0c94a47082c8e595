package io.millrace.common.text;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The grammar that durations and sizes share: numbers with units, which are added up. Stateless. */
final class UnitSum {
    private static final Pattern PART = Pattern.compile("\\G([0-9]{1,40}(?:\\.[0-9]{1,40})?)\\h*([a-z]+)\\h*");
    private static final int MAX_LENGTH = 200;

    private UnitSum() {}

    /** Returns the sum, or empty if the text is not made of numbers with these lowercase units. */
    static Optional<BigDecimal> parse(String text, Map<String, Long> factors) {
        if (text.length() > MAX_LENGTH) {
            return Optional.empty();
        }
        String lowercase = Whitespace.strip(text).toLowerCase(Locale.ROOT);
        Matcher part = PART.matcher(lowercase);
        BigDecimal sum = BigDecimal.ZERO;
        while (part.find()) {
            Long factor = factors.get(part.group(2));
            if (factor == null) {
                break;
            }
            sum = sum.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(factor)));
            if (part.end() == lowercase.length()) {
                return Optional.of(sum);
            }
        }
        return Optional.empty();
    }
}
