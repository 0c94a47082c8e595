package io.millrace.kafka.api.access;

import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.RequestContext;
import io.millrace.metadata.access.AccessService;
import io.millrace.security.access.RoleMember;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeAclsResponse;

/**
 * DescribeAcls (key 29), versions 1-3: v2 is flexible, v3 adds the user resource type. Role membership is reported as
 * described in {@link RoleMember}. Rejected if authorization is disabled, as in Kafka.
 */
final class DescribeAclsHandler implements ApiHandler<DescribeAclsRequestData, DescribeAclsResponseData> {
    static final String NO_ACCESS_CONTROL =
            "No authorizer is configured on the broker, so all operations are allowed. To enable ACLs,"
                    + " set authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer.";

    private final AccessService access;

    DescribeAclsHandler(AccessService access) {
        this.access = access;
    }

    @Override
    public Future<DescribeAclsResponseData> handle(RequestContext context, DescribeAclsRequestData request) {
        DescribeAclsResponseData answer = new DescribeAclsResponseData();
        if (!access.isEnabled()) {
            return Future.succeededFuture(
                    answer.setErrorCode(Errors.SECURITY_DISABLED.code()).setErrorMessage(NO_ACCESS_CONTROL));
        }
        AclBindingFilter filter = AclFilters.of(request);
        Optional<String> complaint = AclFilters.validationError(filter);
        if (complaint.isPresent()) {
            return Future.succeededFuture(
                    answer.setErrorCode(Errors.INVALID_REQUEST.code()).setErrorMessage(complaint.get()));
        }
        List<AclBinding> found = Stream.concat(access.acls().stream(), access.roles().toAcls().stream())
                .map(AclBindings::of)
                .filter(filter::matches)
                .toList();
        return Future.succeededFuture(answer.setResources(DescribeAclsResponse.aclsResources(found)));
    }
}
