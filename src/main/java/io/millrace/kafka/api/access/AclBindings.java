package io.millrace.kafka.api.access;

import io.millrace.security.access.AclEntry;
import io.millrace.security.access.AddressRange;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;
import io.millrace.security.access.RoleMember;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;

/** Converts ACLs to and from Kafka's wire format. Stateless. */
final class AclBindings {
    private static final int MAX_LENGTH = 10_000;

    private AclBindings() {}

    static AclBinding of(AclEntry toAcl) {
        ResourcePattern pattern = toAcl.pattern();
        return new AclBinding(
                new org.apache.kafka.common.resource.ResourcePattern(
                        ResourceType.fromCode((byte) pattern.kind().code()),
                        pattern.name(),
                        pattern.prefixed() ? PatternType.PREFIXED : PatternType.LITERAL),
                new AccessControlEntry(
                        toAcl.principal(),
                        toAcl.host(),
                        AclOperation.fromCode((byte) toAcl.operation().code()),
                        toAcl.allows() ? AclPermissionType.ALLOW : AclPermissionType.DENY));
    }

    /** Returns the validation error for an ACL, if any. */
    static Optional<String> validationError(AclCreation wanted) {
        Optional<ResourceKind> kind = ResourceKind.of(wanted.resourceType());
        if (kind.isEmpty()) {
            return Optional.of("Invalid resource type " + wanted.resourceType()
                    + ". An ACL must apply to a topic, a group, the cluster, a transactional ID, a delegation token"
                    + " or a user.");
        }
        if (Operation.of(wanted.operation()).isEmpty()) {
            return Optional.of("Invalid ACL operation " + wanted.operation() + ".");
        }
        if (wanted.resourcePatternType() != PatternType.LITERAL.code()
                && wanted.resourcePatternType() != PatternType.PREFIXED.code()) {
            return Optional.of("The pattern type of a new ACL must be LITERAL or PREFIXED.");
        }
        if (wanted.permissionType() != AclPermissionType.ALLOW.code()
                && wanted.permissionType() != AclPermissionType.DENY.code()) {
            return Optional.of("The permission type of an ACL must be ALLOW or DENY.");
        }
        if (wanted.resourceName().isEmpty()) {
            return Optional.of("The resource name must not be empty. Use * to match all names.");
        }
        if (kind.get() == ResourceKind.CLUSTER && !wanted.resourceName().equals(ResourcePattern.CLUSTER_NAME)) {
            return Optional.of("The only valid name for the CLUSTER resource is " + ResourcePattern.CLUSTER_NAME + ".");
        }
        if (wanted.principal().indexOf(':') <= 0) {
            return Optional.of(
                    "Invalid principal '" + wanted.principal() + "': it must include a type, as in User:ann.");
        }
        if (wanted.host().contains("/") && !AddressRange.isValid(wanted.host())) {
            return Optional.of("'" + wanted.host() + "' is not a valid CIDR range, such as 10.0.0.0/8.");
        }
        if (Stream.of(wanted.resourceName(), wanted.principal(), wanted.host())
                .anyMatch(text -> text.length() > MAX_LENGTH)) {
            return Optional.of("Names in an ACL must be at most " + MAX_LENGTH + " characters long.");
        }
        return RoleMember.validate(toAcl(wanted));
    }

    /** Converts a requested ACL that passed {@link #validationError}. */
    static AclEntry toAcl(AclCreation wanted) {
        return new AclEntry(
                new ResourcePattern(
                        ResourceKind.of(wanted.resourceType()).orElseThrow(),
                        wanted.resourceName(),
                        wanted.resourcePatternType() == PatternType.PREFIXED.code()),
                wanted.principal(),
                wanted.host(),
                Operation.of(wanted.operation()).orElseThrow(),
                wanted.permissionType() == AclPermissionType.ALLOW.code());
    }
}
