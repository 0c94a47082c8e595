package io.millrace.http;

import io.millrace.security.access.Access;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;
import java.util.Locale;
import java.util.Optional;

/**
 * An operation on a resource, which a request needs. Immutable.
 *
 * @param masked whether it is enough to have it on the topic without the fields that it hides
 */
public record Right(Operation operation, ResourceKind kind, String name, boolean masked) {
    public Right(Operation operation, ResourceKind kind, String name) {
        this(operation, kind, name, false);
    }

    public static Right onCluster(Operation operation) {
        return new Right(operation, ResourceKind.CLUSTER, ResourcePattern.CLUSTER_NAME);
    }

    public static Right onTopic(Operation operation, String name) {
        return new Right(operation, ResourceKind.TOPIC, name);
    }

    /** To look at records, whole or without some of their fields: who asks for it hides them, as {@code http.masking} says. */
    public static Right toLookAt(String topic) {
        return new Right(Operation.READ, ResourceKind.TOPIC, topic, true);
    }

    public static Right onGroup(Operation operation, String name) {
        return new Right(operation, ResourceKind.GROUP, name);
    }

    boolean isIn(Access access) {
        return access.allows(operation, kind, masked ? ResourcePattern.masked(name) : name);
    }

    /** What somebody hears who has not got this right: that there is no such thing, where it may not even be seen. */
    public Optional<Problem> complaint(Access access, String principal) {
        if (isIn(access)) {
            return Optional.empty();
        }
        if (operation == Operation.DESCRIBE && kind == ResourceKind.TOPIC) {
            return Optional.of(new Problem(ProblemCode.TOPIC_NOT_FOUND, "Topic '" + name + "' does not exist."));
        }
        if (operation == Operation.DESCRIBE && kind == ResourceKind.GROUP) {
            return Optional.of(new Problem(ProblemCode.GROUP_NOT_FOUND, "Group '" + name + "' does not exist."));
        }
        return Optional.of(new Problem(
                ProblemCode.NOT_ALLOWED,
                principal + " is not authorized to " + operation + " " + new ResourcePattern(kind, name, false)
                        + ". An administrator can grant the permission with: millrace acl grant "
                        + command(principal)));
    }

    /** What is to be typed behind {@code millrace acl grant}. */
    private String command(String principal) {
        String subject = principal.replaceFirst("^User:", "") + " " + typed(operation) + " " + typed(kind);
        return kind == ResourceKind.CLUSTER ? subject : subject + " " + name;
    }

    private static String typed(Enum<?> word) {
        return word.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
