package io.millrace.security.access;

import java.util.Locale;
import java.util.Optional;

/**
 * The resources that a rule is about. Immutable.
 *
 * @param name of one resource, the beginning of many names, or {@link #ANY}
 * @param prefixed whether all names that begin so are meant
 */
public record ResourcePattern(ResourceKind kind, String name, boolean prefixed) {
    /** As a whole name: every resource of the kind. */
    public static final String ANY = "*";

    /** What the one resource of the kind {@link ResourceKind#CLUSTER} is called. */
    public static final String CLUSTER_NAME = "kafka-cluster";

    /**
     * Stands before the name of a topic for what may be seen of it without the fields that it hides. No topic has such a name, so that
     * Kafka's rules and tools can tell of it.
     */
    private static final String MASKED = "masked:";

    /** The name that rules have for a topic without the fields that it hides. */
    public static String masked(String topic) {
        return MASKED + topic;
    }

    /** The topic of which a name means only a part; empty for all other names. */
    static Optional<String> maskedTopic(ResourceKind kind, String name) {
        return kind == ResourceKind.TOPIC && name.lastIndexOf(MASKED) == 0
                ? Optional.of(name.substring(MASKED.length()))
                : Optional.empty();
    }

    /** Whether this is about such parts alone, however many topics it names. */
    boolean isMasked() {
        return maskedTopic(kind, name).isPresent();
    }

    boolean isEverything() {
        return !prefixed && name.equals(ANY);
    }

    @Override
    public String toString() {
        String what = kind.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return isEverything() ? "any " + what : what + (prefixed ? "s with prefix " : " ") + name;
    }
}
