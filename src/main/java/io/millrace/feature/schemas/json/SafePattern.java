package io.millrace.feature.schemas.json;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.Optional;

/**
 * Compiles the regular expressions of schemas with RE2, because they are untrusted and must match in linear time.
 * Stateless.
 */
final class SafePattern {
    private SafePattern() {}

    /** Compiles the expression, or returns empty if it uses a feature that RE2 lacks, such as lookahead. */
    static Optional<Pattern> compile(String expression) {
        try {
            return Optional.of(Pattern.compile(expression));
        } catch (PatternSyntaxException beyond) {
            return Optional.empty();
        }
    }
}
