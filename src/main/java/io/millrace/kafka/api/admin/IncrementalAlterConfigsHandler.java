package io.millrace.kafka.api.admin;

import static io.millrace.security.access.Operation.ALTER_CONFIGS;

import io.millrace.common.OperationError;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.kafka.api.RequestDeniedException;
import io.millrace.kafka.api.admin.ConfigAlterations.Alteration;
import io.millrace.metadata.controller.ConfigOperation;
import io.millrace.metadata.controller.ConfigOperation.Kind;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;
import org.apache.kafka.common.protocol.Errors;

/**
 * IncrementalAlterConfigs (key 44), versions 0-1, which differ in encoding only (KIP-339). Supports topics, groups,
 * client metrics, brokers, the cluster-wide defaults (an empty name) and loggers.
 *
 * <p>Differs from Kafka: an unknown broker config key is rejected instead of stored.
 */
final class IncrementalAlterConfigsHandler
        implements ApiHandler<IncrementalAlterConfigsRequestData, IncrementalAlterConfigsResponseData> {
    private final ConfigAlterations alterations;

    IncrementalAlterConfigsHandler(ConfigAlterations alterations) {
        this.alterations = alterations;
    }

    @Override
    public Future<IncrementalAlterConfigsResponseData> handle(
            RequestContext context, IncrementalAlterConfigsRequestData request) {
        IncrementalAlterConfigsResponseData response = new IncrementalAlterConfigsResponseData();
        List<Alteration> accepted = new ArrayList<>();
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
            Optional<List<ConfigOperation>> operations = operations(resource);
            if (operations.isPresent()) {
                accepted.add(new Alteration(resource.resourceType(), resource.resourceName(), operations.get(), false));
            } else {
                response.responses()
                        .add(
                                new AlterConfigsResourceResponse()
                                        .setResourceType(resource.resourceType())
                                        .setResourceName(resource.resourceName())
                                        .setErrorCode(Errors.INVALID_REQUEST.code())
                                        .setErrorMessage(
                                                "The config operation must be 0 (SET), 1 (DELETE), 2 (APPEND) or 3 (SUBTRACT)."));
            }
        }
        return alterations.alter(context, accepted, request.validateOnly()).map(refusals -> {
            for (int index = 0; index < accepted.size(); index++) {
                response.responses().add(toResponse(accepted.get(index), refusals.get(index)));
            }
            return response;
        });
    }

    private static Optional<List<ConfigOperation>> operations(AlterConfigsResource resource) {
        List<ConfigOperation> operations = new ArrayList<>();
        for (AlterableConfig config : resource.configs()) {
            Optional<Kind> kind = kind(config.configOperation());
            if (kind.isEmpty()) {
                return Optional.empty();
            }
            operations.add(new ConfigOperation(kind.get(), config.name(), Optional.ofNullable(config.value())));
        }
        return Optional.of(operations);
    }

    private static Optional<Kind> kind(byte code) {
        return switch (code) {
            case 0 -> Optional.of(Kind.SET);
            case 1 -> Optional.of(Kind.DELETE);
            case 2 -> Optional.of(Kind.APPEND);
            case 3 -> Optional.of(Kind.SUBTRACT);
            default -> Optional.empty();
        };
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
