package io.millrace.kafka.api.admin;

import static io.millrace.security.access.Operation.ALTER_CONFIGS;

import io.millrace.common.OperationError;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.kafka.api.RequestDeniedException;
import io.millrace.kafka.api.admin.ConfigAlterations.Alteration;
import io.millrace.metadata.controller.ConfigOperation;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.AlterConfigsResponseData.AlterConfigsResourceResponse;
import org.apache.kafka.common.protocol.Errors;

/**
 * AlterConfigs (key 33), versions 0-2, which differ in encoding only. This legacy API replaces all configs of a
 * resource. It differs from Kafka in the same ways as IncrementalAlterConfigs, and keeps Millrace's own configs unless
 * the request names them.
 */
final class AlterConfigsHandler implements ApiHandler<AlterConfigsRequestData, AlterConfigsResponseData> {
    private final ConfigAlterations alterations;

    AlterConfigsHandler(ConfigAlterations alterations) {
        this.alterations = alterations;
    }

    @Override
    public Future<AlterConfigsResponseData> handle(RequestContext context, AlterConfigsRequestData request) {
        AlterConfigsResponseData response = new AlterConfigsResponseData();
        List<Alteration> wanted = new ArrayList<>();
        for (AlterConfigsResource resource : request.resources()) {
            Optional<RequestDeniedException> missing = ConfigAuthorization.authorizationError(
                    context, ALTER_CONFIGS, resource.resourceType(), resource.resourceName());
            if (missing.isPresent()) {
                response.responses()
                        .add(new AlterConfigsResourceResponse()
                                .setResourceType(resource.resourceType())
                                .setResourceName(resource.resourceName())
                                .setErrorCode(missing.get().error().code())
                                .setErrorMessage(missing.get().getMessage()));
                continue;
            }
            List<ConfigOperation> operations = new ArrayList<>();
            resource.configs()
                    .forEach(config -> operations.add(new ConfigOperation(
                            ConfigOperation.Kind.SET, config.name(), Optional.ofNullable(config.value()))));
            wanted.add(new Alteration(resource.resourceType(), resource.resourceName(), operations, true));
        }
        return alterations.alter(context, wanted, request.validateOnly()).map(refusals -> {
            for (int index = 0; index < wanted.size(); index++) {
                response.responses().add(toResponse(wanted.get(index), refusals.get(index)));
            }
            return response;
        });
    }

    private static AlterConfigsResourceResponse toResponse(Alteration alteration, Optional<OperationError> refusal) {
        return new AlterConfigsResourceResponse()
                .setResourceType(alteration.type())
                .setResourceName(alteration.name())
                .setErrorCode(refusal.map(why -> ErrorCodes.of(why.reason()))
                        .orElse(Errors.NONE)
                        .code())
                .setErrorMessage(refusal.map(OperationError::message).orElse(null));
    }
}
