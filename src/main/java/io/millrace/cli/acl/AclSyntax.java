package io.millrace.cli.acl;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.RoleMember;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Maps between the arguments of the ACL commands and Kafka's ACL types. Stateless. */
public final class AclSyntax {
    private static final String ORDER =
            " The argument order is principal, operation, resource type and name, for example: ann read"
                    + " topic orders";

    private AclSyntax() {}

    static AclOperation operation(String displayName) {
        AclOperation operation =
                AclOperation.fromString(displayName.replace('-', '_').toUpperCase(Locale.ROOT));
        if (operation.isUnknown() || operation == AclOperation.ANY) {
            throw CommandFailure.usage("Unknown operation '" + displayName
                    + "'. Valid operations: read, write, create, delete, alter, describe, describe-configs,"
                    + " alter-configs, cluster-action, idempotent-write, create-tokens, describe-tokens,"
                    + " two-phase-commit, all." + ORDER);
        }
        return operation;
    }

    static ResourceType type(String displayName) {
        ResourceType type =
                ResourceType.fromString(displayName.replace('-', '_').toUpperCase(Locale.ROOT));
        if (type.isUnknown() || type == ResourceType.ANY) {
            throw CommandFailure.usage("Unknown resource type '" + displayName
                    + "'. Valid types: topic, group, cluster, transactional-id, delegation-token, user." + ORDER);
        }
        return type;
    }

    /** Fails if the operation does not apply to the resource type, since such an ACL would never match. */
    static void requireApplicable(AclOperation operation, ResourceType type) {
        int possible = ResourceKind.of(type.code()).orElseThrow().operations();
        if (operation != AclOperation.ALL
                && (possible & Operation.of(operation.code()).orElseThrow().bit()) == 0) {
            String known = Arrays.stream(Operation.values())
                    .filter(each -> (possible & each.bit()) != 0)
                    .map(AclSyntax::displayName)
                    .collect(Collectors.joining(", "));
            throw CommandFailure.usage("Operation " + displayName(operation) + " does not apply to a "
                    + displayName(type) + ". Valid operations: " + known + ", all.");
        }
    }

    /** Parses a resource type and name. A trailing asterisk makes it a prefixed pattern. */
    static ResourcePattern pattern(String kind, String name) {
        ResourceType type = type(kind);
        if (type == ResourceType.CLUSTER) {
            return new ResourcePattern(type, Resource.CLUSTER_NAME, PatternType.LITERAL);
        }
        if (name.isEmpty()) {
            throw CommandFailure.usage("Missing " + kind + " name. Specify a name, '*' for every " + kind
                    + ", or a prefix such as 'orders-*'.");
        }
        return name.length() > 1 && name.endsWith("*")
                ? new ResourcePattern(type, name.substring(0, name.length() - 1), PatternType.PREFIXED)
                : new ResourcePattern(type, name, PatternType.LITERAL);
    }

    static String name(ResourcePattern pattern) {
        return pattern.patternType() == PatternType.PREFIXED ? pattern.name() + "*" : pattern.name();
    }

    static String displayName(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** For example {@code is allowed to read}. */
    static String predicate(boolean allowed, AclOperation operation) {
        if (operation == AclOperation.ALL) {
            return (allowed ? "is allowed" : "is denied") + " all operations on";
        }
        return (allowed ? "is allowed to " : "is not allowed to ") + displayName(operation);
    }

    /** Describes an ACL as a sentence. */
    public static String describe(AclBinding rule) {
        return RoleMember.of(AclConversions.of(rule)).map(RoleMember::toString).orElseGet(() -> permission(rule));
    }

    private static String permission(AclBinding rule) {
        boolean allowed = rule.entry().permissionType() == AclPermissionType.ALLOW;
        return rule.entry().principal() + " " + predicate(allowed, rule.entry().operation()) + " "
                + displayName(rule.pattern().resourceType()) + " "
                + name(rule.pattern())
                + (rule.entry().host().equals("*")
                        ? ""
                        : " from " + rule.entry().host());
    }
}
