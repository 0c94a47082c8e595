package io.millrace.kafka.api.admin;

import static io.millrace.security.access.Operation.DESCRIBE_CONFIGS;
import static io.millrace.security.access.ResourceKind.GROUP;
import static io.millrace.security.access.ResourceKind.TOPIC;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.config.ConfigValue;
import io.millrace.common.logging.LoggerLevels;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ConfigCodes;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.kafka.api.RequestDeniedException;
import io.millrace.metadata.service.ConfigService;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsSynonym;

/**
 * DescribeConfigs (key 32), versions 1-4: v1 adds synonyms (KIP-226), v3 types and documentation (KIP-569). Supports
 * topics, groups, client metrics, this broker, the cluster-wide defaults (an empty name), and this broker's loggers.
 *
 * <p>Differs from Kafka: a resource that is repeated in a request is rejected instead of described again, because a few
 * request bytes could otherwise produce kilobytes of response. An unknown resource type fails only its own entry.
 */
final class DescribeConfigsHandler implements ApiHandler<DescribeConfigsRequestData, DescribeConfigsResponseData> {
    private static final Outcome<List<DescribeConfigsResourceResult>> DUPLICATE_RESOURCE =
            Outcome.refused(Reason.INVALID_REQUEST, "Duplicate resource in the request.");

    private final ConfigService configs;
    private final LoggerLevels loggers;

    DescribeConfigsHandler(ConfigService configs, LoggerLevels loggers) {
        this.configs = configs;
        this.loggers = loggers;
    }

    @Override
    public Future<DescribeConfigsResponseData> handle(RequestContext context, DescribeConfigsRequestData request) {
        Set<ResourceName> described = new HashSet<>();
        List<DescribeConfigsResult> results =
                new ArrayList<>(request.resources().size());
        for (DescribeConfigsResource resource : request.resources()) {
            Optional<RequestDeniedException> missing = ConfigAuthorization.authorizationError(
                    context, DESCRIBE_CONFIGS, resource.resourceType(), resource.resourceName());
            if (missing.isPresent()) {
                results.add(new DescribeConfigsResult()
                        .setResourceType(resource.resourceType())
                        .setResourceName(resource.resourceName())
                        .setErrorCode(missing.get().error().code())
                        .setErrorMessage(missing.get().getMessage()));
                continue;
            }
            boolean first = described.add(new ResourceName(resource.resourceType(), resource.resourceName()));
            results.add(result(resource, first ? find(context, resource, request) : DUPLICATE_RESOURCE));
        }
        return Future.succeededFuture(new DescribeConfigsResponseData().setResults(results));
    }

    private static DescribeConfigsResult result(
            DescribeConfigsResource resource, Outcome<List<DescribeConfigsResourceResult>> found) {
        DescribeConfigsResult result = new DescribeConfigsResult()
                .setResourceType(resource.resourceType())
                .setResourceName(resource.resourceName());
        if (found instanceof Outcome.Refused<List<DescribeConfigsResourceResult>> refused) {
            OperationError operationError = refused.error();
            return result.setErrorCode(ErrorCodes.of(operationError.reason()).code())
                    .setErrorMessage(operationError.message());
        }
        List<String> keys = resource.configurationKeys();
        Set<String> wanted = keys == null ? Set.of() : new HashSet<>(keys);
        return result.setErrorMessage("")
                .setConfigs(found.orElseThrow().stream()
                        .filter(config -> wanted.isEmpty() || wanted.contains(config.name()))
                        .toList());
    }

    private Outcome<List<DescribeConfigsResourceResult>> find(
            RequestContext context, DescribeConfigsResource resource, DescribeConfigsRequestData request) {
        String name = resource.resourceName();
        return switch (ConfigResource.Type.forId(resource.resourceType())) {
            case TOPIC ->
                configs.describeTopic(name, topic -> context.access().allows(Operation.READ, ResourceKind.TOPIC, topic))
                        .map(values -> results(values, request));
            case BROKER ->
                name.isEmpty()
                        ? Outcome.done(results(configs.describeClusterDefaults(), request))
                        : broker(name).map(values -> results(values, request));
            case CLIENT_METRICS ->
                name.isEmpty()
                        ? Outcome.refused(
                                Reason.INVALID_REQUEST, "The client metrics subscription name must not be empty.")
                        : Outcome.done(results(configs.describeClientMetrics(name), request));
            case GROUP -> configs.describeGroup(name).map(values -> results(values, request));
            case BROKER_LOGGER ->
                broker(name)
                        .map(thisBroker -> loggers.describe().entrySet().stream()
                                .map(level -> logger(level.getKey(), level.getValue()))
                                .toList());
            default ->
                Outcome.refused(
                        Reason.INVALID_REQUEST,
                        "Configs of resource type " + resource.resourceType() + " are not supported.");
        };
    }

    private Outcome<List<ConfigValue>> broker(String name) {
        return BrokerNames.parse(name) instanceof Outcome.Done<Integer> nodeId
                ? configs.describeBroker(nodeId.value())
                : BrokerNames.parse(name).map(nobody -> List.of());
    }

    private static List<DescribeConfigsResourceResult> results(
            List<ConfigValue> values, DescribeConfigsRequestData request) {
        return values.stream().map(value -> result(value, request)).toList();
    }

    private static DescribeConfigsResourceResult result(ConfigValue config, DescribeConfigsRequestData request) {
        boolean secret = config.key().sensitive();
        DescribeConfigsResourceResult result = new DescribeConfigsResourceResult()
                .setName(config.key().name())
                .setValue(secret ? null : config.value().orElse(null))
                .setReadOnly(!config.key().isDynamic())
                .setConfigSource(ConfigCodes.of(config.source()))
                .setIsSensitive(secret)
                .setConfigType(ConfigCodes.of(config.key().type()))
                .setDocumentation(request.includeDocumentation() ? config.key().documentation() : null);
        if (request.includeSynonyms()) {
            result.setSynonyms(config.layers().stream()
                    .map(layer -> new DescribeConfigsSynonym()
                            .setName(layer.name())
                            .setValue(secret ? null : layer.value())
                            .setSource(ConfigCodes.of(layer.source())))
                    .toList());
        }
        return result;
    }

    private static DescribeConfigsResourceResult logger(String name, String level) {
        return new DescribeConfigsResourceResult()
                .setName(name)
                .setValue(level)
                .setConfigSource(ConfigCodes.DYNAMIC_BROKER_LOGGER)
                .setDocumentation("");
    }
}
