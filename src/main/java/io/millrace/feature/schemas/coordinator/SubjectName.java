package io.millrace.feature.schemas.coordinator;

import java.util.Comparator;
import java.util.List;

/**
 * A subject name qualified by its context. It is written {@code orders-value} in the default context and {@code
 * :.staging:orders-value} in another. An empty name, as in {@code :.staging:}, denotes the context itself or, in the
 * default context, the whole registry. Immutable; sorted by context, then by name.
 *
 * @param context starts with a dot; a single dot is the default context
 */
public record SubjectName(String context, String name) implements Comparable<SubjectName> {
    public static final String DEFAULT_CONTEXT = ".";

    /** The scope of the registry and of every subject in the default context. */
    public static final SubjectName REGISTRY = new SubjectName(DEFAULT_CONTEXT, "");

    /** The global scope, used when no more specific value is set. */
    public static final SubjectName GLOBAL = new SubjectName(".__GLOBAL", "");

    /** The suffixes that follow the topic name in a subject name. */
    private static final List<String> SUFFIXES = List.of("-value", "-key");

    private static final String CONTEXT_START = ":.";
    private static final char CONTEXT_END = ':';
    private static final Comparator<SubjectName> ORDER =
            Comparator.comparing(SubjectName::context).thenComparing(SubjectName::name);

    /** Parses a subject name from a request or a record. */
    public static SubjectName of(String written) {
        if (!written.startsWith(CONTEXT_START)) {
            return new SubjectName(DEFAULT_CONTEXT, written);
        }
        int end = written.indexOf(CONTEXT_END, 1);
        return end < 0
                ? new SubjectName(written.substring(1), "")
                : new SubjectName(written.substring(1, end), written.substring(end + 1));
    }

    /** Resolves a referenced subject, which is in this subject's context unless it is qualified. */
    public SubjectName resolve(String written) {
        return written.startsWith(CONTEXT_START) ? of(written) : new SubjectName(context, written);
    }

    /** Returns the fully qualified name, even in the default context. */
    public String qualifiedName() {
        return CONTEXT_END + context + CONTEXT_END + name;
    }

    /** Returns the topic whose permissions apply to this subject. Called for every decoded record. */
    public String topic() {
        for (String suffix : SUFFIXES) {
            if (name.endsWith(suffix) && name.length() > suffix.length()) {
                return name.substring(0, name.length() - suffix.length());
            }
        }
        return name;
    }

    /** Returns the scope of this subject's context. */
    public SubjectName contextScope() {
        return name.isEmpty() ? this : new SubjectName(context, "");
    }

    /** Returns whether this names a context rather than a subject. */
    public boolean isContext() {
        return name.isEmpty();
    }

    @Override
    public int compareTo(SubjectName other) {
        return ORDER.compare(this, other);
    }

    /** Returns the name as it appears in requests and records. */
    @Override
    public String toString() {
        return context.equals(DEFAULT_CONTEXT) ? name : CONTEXT_END + context + CONTEXT_END + name;
    }
}
