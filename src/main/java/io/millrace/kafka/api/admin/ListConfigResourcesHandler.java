package io.millrace.kafka.api.admin;

import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.RequestContext;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;
import org.apache.kafka.common.message.ListConfigResourcesResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * ListConfigResources (key 74), versions 0-1: v0 lists client metrics only; v1 filters by type, and an empty filter
 * means all (KIP-1142). Only groups that have their own configs are listed. Topics and groups that the caller may not
 * describe are omitted.
 */
final class ListConfigResourcesHandler
        implements ApiHandler<ListConfigResourcesRequestData, ListConfigResourcesResponseData> {
    private static final Set<Byte> SUPPORTED_TYPES = Set.of(
            ConfigResource.Type.TOPIC.id(),
            ConfigResource.Type.BROKER.id(),
            ConfigResource.Type.BROKER_LOGGER.id(),
            ConfigResource.Type.CLIENT_METRICS.id(),
            ConfigResource.Type.GROUP.id());

    private final ClusterView cluster;

    ListConfigResourcesHandler(ClusterView cluster) {
        this.cluster = cluster;
    }

    @Override
    public Future<ListConfigResourcesResponseData> handle(
            RequestContext context, ListConfigResourcesRequestData request) {
        ListConfigResourcesResponseData response = new ListConfigResourcesResponseData();
        if (!SUPPORTED_TYPES.containsAll(request.resourceTypes())) {
            return Future.succeededFuture(response.setErrorCode(Errors.UNSUPPORTED_VERSION.code()));
        }
        Set<Byte> all = context.apiVersion() == 0 ? Set.of(ConfigResource.Type.CLIENT_METRICS.id()) : SUPPORTED_TYPES;
        Set<Byte> wanted = request.resourceTypes().isEmpty() ? all : new HashSet<>(request.resourceTypes());
        ClusterImage image = cluster.image().visibleTo(context.access());
        List<ListConfigResourcesResponseData.ConfigResource> resources = Stream.of(
                        list(
                                wanted,
                                ConfigResource.Type.TOPIC,
                                image.topicsAndViews()
                                        .map(TopicRegistration::name)
                                        .collect(Collectors.toSet()),
                                Function.identity()),
                        list(
                                wanted,
                                ConfigResource.Type.GROUP,
                                image.dynamicConfigs().groups().keySet().stream()
                                        .filter(group ->
                                                context.access().allows(Operation.DESCRIBE, ResourceKind.GROUP, group))
                                        .collect(Collectors.toSet()),
                                Function.identity()),
                        list(
                                wanted,
                                ConfigResource.Type.CLIENT_METRICS,
                                image.dynamicConfigs().clientMetrics().keySet(),
                                Function.identity()),
                        list(wanted, ConfigResource.Type.BROKER, image.brokers().keySet(), String::valueOf),
                        list(
                                wanted,
                                ConfigResource.Type.BROKER_LOGGER,
                                image.brokers().keySet(),
                                String::valueOf))
                .flatMap(Function.identity())
                .toList();
        return Future.succeededFuture(response.setConfigResources(resources));
    }

    private static <T> Stream<ListConfigResourcesResponseData.ConfigResource> list(
            Set<Byte> wanted, ConfigResource.Type type, Set<T> names, Function<T, String> text) {
        return wanted.contains(type.id())
                ? names.stream()
                        .map(name -> new ListConfigResourcesResponseData.ConfigResource()
                                .setResourceType(type.id())
                                .setResourceName(text.apply(name)))
                : Stream.empty();
    }
}
