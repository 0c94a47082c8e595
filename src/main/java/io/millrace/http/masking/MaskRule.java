package io.millrace.http.masking;

import io.millrace.common.text.FieldNames;
import io.millrace.filter.FieldHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * One masked field, relative to a place in a record. It errs on the side of masking: the field matches under any name that it
 * has had, regardless of case, hyphens and underscores, while an exception matches only its exact name, and only
 * if no other field has had that name. Immutable.
 *
 * @param path the rest of the path to the field, with dots between the names; empty at the field and inside it. Names can contain dots, so
 *     {@code a["b.c"]} and {@code a.b.c} are the same field.
 * @param exceptions the rest of the paths to the fields inside it that stay visible
 */
record MaskRule(String path, List<List<String>> exceptions) {
    static final MaskRule EVERYTHING = new MaskRule("", List.of());

    static MaskRule of(FieldNames.Field field, List<FieldNames.Field> exceptions) {
        return new MaskRule(
                folded(String.join(".", field.steps())),
                exceptions.stream()
                        .filter(exception -> exception.isInside(field))
                        .map(FieldNames.Field::steps)
                        .toList());
    }

    private static String folded(String name) {
        return name.toUpperCase(Locale.ROOT)
                .toLowerCase(Locale.ROOT)
                .replace("_", "")
                .replace("-", "");
    }

    boolean isReached() {
        return path.isEmpty();
    }

    boolean hidesEverything() {
        return isReached() && exceptions.isEmpty();
    }

    /** Returns the rules that apply inside the field with this name. */
    static List<MaskRule> inside(List<MaskRule> rules, String name, FieldHistory history) {
        if (rules.isEmpty()) {
            return rules;
        }
        List<MaskRule> inner = new ArrayList<>();
        for (String alias : history.namesOf(name)) {
            String folded = folded(alias);
            for (MaskRule rule : rules) {
                rule.enter(name, folded, history)
                        .filter(entered -> !inner.contains(entered))
                        .ifPresent(inner::add);
            }
        }
        return inner;
    }

    private Optional<MaskRule> enter(String name, String foldedAlias, FieldHistory history) {
        boolean reaches = isReached() || path.equals(foldedAlias) || foldedAlias.startsWith(path + ".");
        if (!reaches && !path.startsWith(foldedAlias + ".")) {
            return Optional.empty();
        }
        List<List<String>> left = exceptions.stream()
                .filter(exception -> exception.get(0).equals(name) && !history.isReused(name))
                .map(exception -> exception.subList(1, exception.size()))
                .toList();
        return left.contains(List.<String>of())
                ? Optional.empty()
                : Optional.of(new MaskRule(reaches ? "" : path.substring(foldedAlias.length() + 1), left));
    }
}
