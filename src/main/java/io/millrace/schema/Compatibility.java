package io.millrace.schema;

import java.util.ArrayList;
import java.util.List;

/** Whether a schema may become the next version of a subject. Stateless. */
public final class Compatibility {
    private Compatibility() {}

    /**
     * What forbids it, in sentences that name the version and the path; none when nothing does. It ends with the newest version that
     * does not go with the candidate: one is enough to refuse it.
     *
     * @param earlier the versions that count, oldest first; unless the level is {@linkplain CompatibilityLevel#transitive transitive},
     *     only the last of them is looked at
     */
    public static List<String> problems(
            CompatibilityLevel level, ParsedSchema candidate, List<EarlierVersion> earlier) {
        int oldest = level.transitive() ? 0 : Math.max(0, earlier.size() - 1);
        for (int index = earlier.size() - 1; index >= oldest; index--) {
            List<String> problems = problems(level, candidate, earlier.get(index));
            if (!problems.isEmpty()) {
                return problems;
            }
        }
        return List.of();
    }

    private static List<String> problems(CompatibilityLevel level, ParsedSchema candidate, EarlierVersion earlier) {
        if (!level.backward() && !level.forward()) {
            return List.of();
        }
        String version = "version " + earlier.version();
        if (candidate.type() != earlier.schema().type()) {
            return List.of("The new schema is " + candidate.type() + ", but " + version + " is "
                    + earlier.schema().type()
                    + ". The schema type of a subject can change only if its compatibility level is NONE.");
        }
        List<String> problems = new ArrayList<>();
        if (level.backward()) {
            for (String problem : candidate.problemsReading(earlier.schema())) {
                problems.add("The new schema cannot read data written with " + version + ": " + problem);
            }
        }
        if (level.forward()) {
            for (String problem : earlier.schema().problemsReading(candidate)) {
                problems.add(capitalized(version) + " cannot read data written with the new schema: " + problem);
            }
        }
        return List.copyOf(problems);
    }

    private static String capitalized(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}
