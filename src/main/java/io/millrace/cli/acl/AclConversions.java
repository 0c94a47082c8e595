package io.millrace.cli.acl;

import io.millrace.security.access.AclEntry;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Converts between the Kafka client's ACL bindings and the form that the authorizer evaluates. Stateless. */
public final class AclConversions {
    private AclConversions() {}

    public static AclEntry of(AclBinding binding) {
        return new AclEntry(
                new io.millrace.security.access.ResourcePattern(
                        ResourceKind.of(binding.pattern().resourceType().code()).orElseThrow(),
                        binding.pattern().name(),
                        binding.pattern().patternType() == PatternType.PREFIXED),
                binding.entry().principal(),
                binding.entry().host(),
                Operation.of(binding.entry().operation().code()).orElseThrow(),
                binding.entry().permissionType() == AclPermissionType.ALLOW);
    }

    public static AclBinding of(AclEntry rule) {
        return new AclBinding(
                new ResourcePattern(
                        ResourceType.fromCode((byte) rule.pattern().kind().code()),
                        rule.pattern().name(),
                        rule.pattern().prefixed() ? PatternType.PREFIXED : PatternType.LITERAL),
                new AccessControlEntry(
                        rule.principal(),
                        rule.host(),
                        AclOperation.fromCode((byte) rule.operation().code()),
                        rule.allows() ? AclPermissionType.ALLOW : AclPermissionType.DENY));
    }
}
