package io.millrace.kafka.api.access;

import static io.millrace.security.access.Operation.ALTER;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.kafka.api.ApiTable;
import io.millrace.kafka.api.RequiredPermission;
import io.millrace.metadata.access.AccessService;
import org.apache.kafka.common.protocol.ApiKeys;

/** Registers the ACL APIs. */
public final class AccessApis {
    private AccessApis() {}

    public static void addTo(ApiTable.Builder apis, AccessService access) {
        apis.add(ApiKeys.DESCRIBE_ACLS, 1, 3, RequiredPermission.onCluster(DESCRIBE), new DescribeAclsHandler(access))
                .add(ApiKeys.CREATE_ACLS, 1, 3, RequiredPermission.onCluster(ALTER), new CreateAclsHandler(access))
                .add(ApiKeys.DELETE_ACLS, 1, 3, RequiredPermission.onCluster(ALTER), new DeleteAclsHandler(access));
    }
}
