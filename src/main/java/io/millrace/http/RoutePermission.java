package io.millrace.http;

import io.millrace.common.config.group.DeadLetterConfig;
import io.millrace.common.config.topic.ScheduleSettings;
import io.millrace.security.access.Access;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;
import java.util.Locale;
import java.util.Optional;

/**
 * A permission that a request requires: an operation on a resource. Immutable.
 *
 * @param masked whether masked access to the topic, without its hidden fields, is sufficient
 */
public record RoutePermission(Operation operation, ResourceKind kind, String name, boolean masked) {
    public RoutePermission(Operation operation, ResourceKind kind, String name) {
        this(operation, kind, name, false);
    }

    public static RoutePermission onCluster(Operation operation) {
        return new RoutePermission(operation, ResourceKind.CLUSTER, ResourcePattern.CLUSTER_NAME);
    }

    public static RoutePermission onTopic(Operation operation, String name) {
        return new RoutePermission(operation, ResourceKind.TOPIC, name);
    }

    /**
     * The permission to view records, in full or masked. Code that requests it must apply the mask; see {@code
     * http.masking}.
     */
    public static RoutePermission toView(String topic) {
        return new RoutePermission(Operation.READ, ResourceKind.TOPIC, topic, true);
    }

    public static RoutePermission onGroup(Operation operation, String name) {
        return new RoutePermission(operation, ResourceKind.GROUP, name);
    }

    boolean isGrantedBy(Access access) {
        return access.allows(operation, kind, masked ? ResourcePattern.masked(name) : name);
    }

    /**
     * Returns the error for a caller who lacks this permission. It is "not found" if the caller may not even see the
     * resource.
     */
    public Optional<Problem> denial(Access access, String principal) {
        if (isGrantedBy(access)) {
            return Optional.empty();
        }
        String denied = access.deniedResource(operation, kind, name);
        if (!denied.equals(name)) {
            return new RoutePermission(operation, kind, denied).denial(access, principal);
        }
        if (operation == Operation.DESCRIBE && kind == ResourceKind.TOPIC) {
            return Optional.of(new Problem(ProblemCode.TOPIC_NOT_FOUND, "Topic '" + name + "' does not exist."));
        }
        if (operation == Operation.DESCRIBE && kind == ResourceKind.GROUP) {
            return Optional.of(new Problem(ProblemCode.GROUP_NOT_FOUND, "Group '" + name + "' does not exist."));
        }
        if (access.isOutOfScope(operation, kind, name)) {
            return Optional.of(new Problem(
                    ProblemCode.NOT_ALLOWED,
                    "The API token does not allow " + operation + " on " + new ResourcePattern(kind, name, false)
                            + ". Create a token that does with: millrace token create"));
        }
        return Optional.of(new Problem(ProblemCode.NOT_ALLOWED, denialMessage(principal)));
    }

    /** Returns the message that names this permission as missing, and the command that grants it. */
    public String denialMessage(String principal) {
        return principal + " is not authorized to " + operation + " " + new ResourcePattern(kind, name, false)
                + (hasNameOfAutomaticDlq()
                        ? ". An automatic DLQ also requires permission on its group and its source topics"
                        : "")
                + ". An administrator can grant the permission with: millrace acl grant " + grantCommand(principal);
    }

    /** Decided by the name alone, so that the message does not reveal whether a hidden DLQ exists. */
    private boolean hasNameOfAutomaticDlq() {
        return kind == ResourceKind.TOPIC
                && (name.contains("." + DeadLetterConfig.AUTOMATIC_INFIX)
                        || name.endsWith(ScheduleSettings.DLQ_SUFFIX));
    }

    /** Returns the arguments of the {@code millrace acl grant} command that grants this permission. */
    private String grantCommand(String principal) {
        String subject = principal.replaceFirst("^User:", "") + " " + typed(operation) + " " + typed(kind);
        return kind == ResourceKind.CLUSTER ? subject : subject + " " + name;
    }

    private static String typed(Enum<?> word) {
        return word.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
