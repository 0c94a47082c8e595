package io.millrace.cli.acl;

import org.apache.kafka.common.acl.AclBinding;

/** An ACL in JSON output, with the field names of the HTTP API. Immutable. */
record ListedAcl(
        String principal,
        String host,
        String operation,
        String permission,
        String resourceType,
        String resourceName,
        String patternType) {
    static ListedAcl of(AclBinding acl) {
        return new ListedAcl(
                acl.entry().principal(),
                acl.entry().host(),
                acl.entry().operation().name(),
                acl.entry().permissionType().name(),
                acl.pattern().resourceType().name(),
                acl.pattern().name(),
                acl.pattern().patternType().name());
    }
}
