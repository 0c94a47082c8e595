package io.millrace.feature.schemas.type;

import java.util.ArrayList;
import java.util.List;

/** Checks whether a schema is compatible with the earlier versions of a subject. Stateless. */
public final class Compatibility {
    private Compatibility() {}

    /**
     * Returns the incompatibilities, each naming the version and the path, or an empty list if there are none. Checks
     * the newest version first and stops at the first incompatible one.
     *
     * @param earlier the versions to check against, oldest first; only the last is checked unless the level is
     *     {@linkplain CompatibilityLevel#transitive transitive}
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
            for (String problem : candidate.incompatibilitiesWith(earlier.schema())) {
                problems.add("The new schema cannot read data written with " + version + ": " + problem);
            }
        }
        if (level.forward()) {
            for (String problem : earlier.schema().incompatibilitiesWith(candidate)) {
                problems.add(capitalized(version) + " cannot read data written with the new schema: " + problem);
            }
        }
        return List.copyOf(problems);
    }

    private static String capitalized(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}
