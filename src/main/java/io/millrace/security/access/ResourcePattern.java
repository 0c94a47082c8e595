package io.millrace.security.access;

import java.util.Locale;
import java.util.Optional;

/**
 * The resources to which an ACL applies. Immutable.
 *
 * @param name a literal name, a prefix, or {@link #WILDCARD}
 * @param prefixed whether the name is a prefix
 */
public record ResourcePattern(ResourceKind kind, String name, boolean prefixed) {
    /** The wildcard. As a literal name, it matches every resource of the type. */
    public static final String WILDCARD = "*";

    /** The name of the only resource of type {@link ResourceKind#CLUSTER}. */
    public static final String CLUSTER_NAME = "kafka-cluster";

    /**
     * The name prefix for the masked view of a topic, which omits its hidden fields. No real topic can have such a
     * name, so Kafka's ACLs and tools can be used to refer to the view.
     */
    private static final String MASKED = "masked:";

    /** Returns the ACL resource name of a topic's masked view. */
    public static String masked(String topic) {
        return MASKED + topic;
    }

    /** Returns the topic whose masked view the name refers to, or empty for any other name. */
    static Optional<String> maskedTopic(ResourceKind kind, String name) {
        return kind == ResourceKind.TOPIC && name.lastIndexOf(MASKED) == 0
                ? Optional.of(name.substring(MASKED.length()))
                : Optional.empty();
    }

    /** Returns whether this pattern matches only masked views, of any number of topics. */
    boolean isMasked() {
        return maskedTopic(kind, name).isPresent();
    }

    boolean isWildcard() {
        return !prefixed && name.equals(WILDCARD);
    }

    @Override
    public String toString() {
        String what = kind.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return isWildcard() ? "any " + what : what + (prefixed ? "s with prefix " : " ") + name;
    }
}
