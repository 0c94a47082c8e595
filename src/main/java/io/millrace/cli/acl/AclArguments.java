package io.millrace.cli.acl;

import io.millrace.security.access.PrincipalParser;
import org.apache.kafka.common.resource.ResourcePattern;
import picocli.CommandLine.Parameters;

/** The principal, operation and resource arguments shared by most ACL commands. Confined to its command. */
final class AclArguments {
    @Parameters(
            index = "0",
            paramLabel = "principal",
            description = "User name, or a principal as type:name. 'User:*' matches all users.")
    private String who = "";

    @Parameters(
            index = "1",
            paramLabel = "operation",
            description = "Operation, such as read, write, create, delete, alter, describe or all.")
    private String operation = "";

    @Parameters(
            index = "2",
            paramLabel = "resource-type",
            description = "Resource type: topic, group, cluster, transactional-id, delegation-token or user.")
    private String kind = "";

    @Parameters(
            index = "3",
            paramLabel = "name",
            arity = "0..1",
            defaultValue = "",
            description =
                    "Resource name. Use '*' for all resources or 'orders-*' for a prefix. Omit it for the cluster.")
    private String name = "";

    String principal() {
        return PrincipalParser.parse(who);
    }

    org.apache.kafka.common.acl.AclOperation operation() {
        return AclSyntax.operation(operation);
    }

    ResourcePattern pattern() {
        return AclSyntax.pattern(kind, name);
    }
}
