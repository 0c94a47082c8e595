package io.millrace.kafka.api.access;

import io.millrace.common.Outcome;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.metadata.access.AccessService;
import io.millrace.security.access.AclEntry;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsFilterResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.DeleteAclsResponse;

/**
 * DeleteAcls (key 31), versions 1-3: v2 is flexible, v3 adds the user resource type. Returns the deleted ACLs of each
 * filter. Rejected if authorization is disabled, as in Kafka.
 */
final class DeleteAclsHandler implements ApiHandler<DeleteAclsRequestData, DeleteAclsResponseData> {
    private final AccessService access;

    DeleteAclsHandler(AccessService access) {
        this.access = access;
    }

    @Override
    public Future<DeleteAclsResponseData> handle(RequestContext context, DeleteAclsRequestData request) {
        List<DeleteAclsFilterResult> results = new ArrayList<>();
        List<DeleteAclsFilterResult> pending = new ArrayList<>();
        List<Predicate<AclEntry>> filters = new ArrayList<>();
        for (DeleteAclsFilter wanted : request.filters()) {
            DeleteAclsFilterResult result = new DeleteAclsFilterResult();
            results.add(result);
            AclBindingFilter filter = AclFilters.of(wanted);
            Optional<String> complaint = AclFilters.validationError(filter);
            if (!access.isEnabled()) {
                reject(result, Errors.SECURITY_DISABLED, DescribeAclsHandler.NO_ACCESS_CONTROL);
            } else if (complaint.isPresent()) {
                reject(result, Errors.INVALID_REQUEST, complaint.get());
            } else {
                filters.add(rule -> filter.matches(AclBindings.of(rule)));
                pending.add(result);
            }
        }
        DeleteAclsResponseData answer = new DeleteAclsResponseData().setFilterResults(results);
        return filters.isEmpty()
                ? Future.succeededFuture(answer)
                : access.remove(filters).map(outcome -> {
                    fill(pending, outcome);
                    return answer;
                });
    }

    private static void fill(List<DeleteAclsFilterResult> results, Outcome<List<List<AclEntry>>> outcome) {
        for (int index = 0; index < results.size(); index++) {
            if (outcome instanceof Outcome.Done<List<List<AclEntry>>> done) {
                results.get(index)
                        .setMatchingAcls(done.value().get(index).stream()
                                .map(rule -> DeleteAclsResponse.matchingAcl(AclBindings.of(rule), ApiError.NONE))
                                .toList());
            } else {
                reject(
                        results.get(index),
                        ErrorCodes.of(outcome),
                        outcome.error().message());
            }
        }
    }

    private static void reject(DeleteAclsFilterResult result, Errors error, String message) {
        result.setErrorCode(error.code()).setErrorMessage(message);
    }
}
