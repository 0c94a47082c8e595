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
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.CreateAclsResponseData.AclCreationResult;
import org.apache.kafka.common.protocol.Errors;

/**
 * CreateAcls (key 30), versions 1-3: v2 is flexible, v3 adds the user resource type. ACLs fail independently, and
 * creating an existing one is harmless. Rejected if authorization is disabled, as in Kafka.
 */
final class CreateAclsHandler implements ApiHandler<CreateAclsRequestData, CreateAclsResponseData> {
    /** As in Kafka, whose controller writes at most this many records per operation. */
    private static final int MAX_ACLS = 10_000;

    private final AccessService access;

    CreateAclsHandler(AccessService access) {
        this.access = access;
    }

    @Override
    public Future<CreateAclsResponseData> handle(RequestContext context, CreateAclsRequestData request) {
        if (!access.isEnabled()) {
            return rejectAll(request, Errors.SECURITY_DISABLED, DescribeAclsHandler.NO_ACCESS_CONTROL);
        }
        if (request.creations().size() > MAX_ACLS) {
            return rejectAll(
                    request,
                    Errors.POLICY_VIOLATION,
                    "A request can create at most " + MAX_ACLS + " ACLs. Split it into several requests.");
        }
        List<AclCreationResult> results = new ArrayList<>();
        List<AclCreationResult> pending = new ArrayList<>();
        List<AclEntry> rules = new ArrayList<>();
        for (AclCreation wanted : request.creations()) {
            AclCreationResult result = new AclCreationResult();
            results.add(result);
            Optional<String> complaint = AclBindings.validationError(wanted);
            if (complaint.isPresent()) {
                result.setErrorCode(Errors.INVALID_REQUEST.code()).setErrorMessage(complaint.get());
            } else {
                rules.add(AclBindings.toAcl(wanted));
                pending.add(result);
            }
        }
        CreateAclsResponseData answer = new CreateAclsResponseData().setResults(results);
        return rules.isEmpty()
                ? Future.succeededFuture(answer)
                : access.add(rules).map(outcome -> {
                    if (outcome instanceof Outcome.Refused<Integer> refused) {
                        pending.forEach(result -> result.setErrorCode(
                                        ErrorCodes.of(outcome).code())
                                .setErrorMessage(refused.error().message()));
                    }
                    return answer;
                });
    }

    private static Future<CreateAclsResponseData> rejectAll(
            CreateAclsRequestData request, Errors error, String message) {
        return Future.succeededFuture(new CreateAclsResponseData()
                .setResults(request.creations().stream()
                        .map(creation -> new AclCreationResult()
                                .setErrorCode(error.code())
                                .setErrorMessage(message))
                        .toList()));
    }
}
