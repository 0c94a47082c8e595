package io.millrace.kafka.api.audit;

import static io.millrace.security.access.Operation.ALTER;
import static io.millrace.security.access.Operation.ALTER_CONFIGS;
import static io.millrace.security.access.Operation.CLUSTER_ACTION;
import static io.millrace.security.access.ResourceKind.CLUSTER;
import static io.millrace.security.access.ResourceKind.GROUP;
import static io.millrace.security.access.ResourceKind.TOPIC;
import static io.millrace.security.audit.Activity.DELETED;
import static io.millrace.security.audit.Activity.UPDATED;
import static io.millrace.security.audit.AuditKind.ADMIN;
import static io.millrace.security.audit.AuditKind.MANAGEMENT;

import io.millrace.security.audit.AuditedApi;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UnregisterBrokerResponseData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Extracts audit events for changes to configs, quotas and the cluster. Stateless. */
final class ClusterAuditExtractors {
    private static final AuditedApi QUOTAS =
            new AuditedApi(ADMIN, UPDATED, ApiKeys.ALTER_CLIENT_QUOTAS.name, ALTER_CONFIGS, CLUSTER, "quota");
    private static final AuditedApi UNREGISTER =
            new AuditedApi(ADMIN, DELETED, ApiKeys.UNREGISTER_BROKER.name, ALTER, CLUSTER, "node");
    private static final AuditedApi FEATURES =
            new AuditedApi(ADMIN, UPDATED, ApiKeys.UPDATE_FEATURES.name, ALTER, CLUSTER);
    private static final AuditedApi MARKERS =
            new AuditedApi(MANAGEMENT, UPDATED, ApiKeys.WRITE_TXN_MARKERS.name, CLUSTER_ACTION, CLUSTER, "producer id");

    private ClusterAuditExtractors() {}

    static void addTo(RequestAudit audit) {
        audit.add(ApiKeys.ALTER_CONFIGS, Set.of(MANAGEMENT, ADMIN), ClusterAuditExtractors::replaceConfigs);
        audit.add(ApiKeys.INCREMENTAL_ALTER_CONFIGS, Set.of(MANAGEMENT, ADMIN), ClusterAuditExtractors::alterConfigs);
        audit.add(ApiKeys.ALTER_CLIENT_QUOTAS, ADMIN, ClusterAuditExtractors::alterQuotas);
        audit.add(ApiKeys.UNREGISTER_BROKER, ADMIN, ClusterAuditExtractors::unregister);
        audit.add(ApiKeys.UPDATE_FEATURES, ADMIN, ClusterAuditExtractors::updateFeatures);
        audit.add(ApiKeys.WRITE_TXN_MARKERS, MANAGEMENT, ClusterAuditExtractors::writeMarkers);
    }

    private static AuditedApi configsOf(ApiKeys key, ConfigResource.Type type) {
        return switch (type) {
            case TOPIC -> new AuditedApi(MANAGEMENT, UPDATED, key.name, ALTER_CONFIGS, TOPIC);
            case GROUP -> new AuditedApi(MANAGEMENT, UPDATED, key.name, ALTER_CONFIGS, GROUP);
            default -> new AuditedApi(ADMIN, UPDATED, key.name, ALTER_CONFIGS, CLUSTER, typeName(type));
        };
    }

    private static String typeName(ConfigResource.Type type) {
        return type.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static void replaceConfigs(
            AlterConfigsRequestData request,
            AlterConfigsResponseData answer,
            RequestAuditRecorder requestAuditRecorder) {
        if (request.validateOnly()) {
            return;
        }
        answer.responses().forEach(done -> {
            ConfigResource.Type type = ConfigResource.Type.forId(done.resourceType());
            String changes = request.resources().stream()
                    .filter(wanted -> wanted.resourceType() == done.resourceType()
                            && wanted.resourceName().equals(done.resourceName()))
                    .flatMap(wanted -> wanted.configs().stream())
                    .map(config -> ConfigChanges.of(type, config.name(), config.value()))
                    .collect(Collectors.joining(", "));
            requestAuditRecorder.add(
                    configsOf(ApiKeys.ALTER_CONFIGS, type), done.resourceName(), done.errorCode(), changes);
        });
    }

    private static void alterConfigs(
            IncrementalAlterConfigsRequestData request,
            IncrementalAlterConfigsResponseData answer,
            RequestAuditRecorder requestAuditRecorder) {
        if (request.validateOnly()) {
            return;
        }
        answer.responses().forEach(done -> {
            ConfigResource.Type type = ConfigResource.Type.forId(done.resourceType());
            String changes = request.resources().stream()
                    .filter(wanted -> wanted.resourceType() == done.resourceType()
                            && wanted.resourceName().equals(done.resourceName()))
                    .flatMap(wanted -> wanted.configs().stream())
                    .map(config -> change(type, config))
                    .collect(Collectors.joining(", "));
            requestAuditRecorder.add(
                    configsOf(ApiKeys.INCREMENTAL_ALTER_CONFIGS, type), done.resourceName(), done.errorCode(), changes);
        });
    }

    private static String change(ConfigResource.Type type, AlterableConfig config) {
        AlterConfigOp.OpType operation = AlterConfigOp.OpType.forId(config.configOperation());
        boolean unset = operation == AlterConfigOp.OpType.DELETE;
        String change = ConfigChanges.of(type, config.name(), unset ? null : config.value());
        return unset || operation == AlterConfigOp.OpType.SET || operation == null
                ? change
                : change + " (" + operation.name().toLowerCase(Locale.ROOT) + ")";
    }

    private static void alterQuotas(
            AlterClientQuotasRequestData request,
            AlterClientQuotasResponseData answer,
            RequestAuditRecorder requestAuditRecorder) {
        if (request.validateOnly()) {
            return;
        }
        for (int index = 0; index < answer.entries().size(); index++) {
            String entity = answer.entries().get(index).entity().stream()
                    .map(part ->
                            part.entityType() + "=" + (part.entityName() == null ? "(default)" : part.entityName()))
                    .collect(Collectors.joining(", "));
            String changes = index >= request.entries().size()
                    ? ""
                    : request.entries().get(index).ops().stream()
                            .map(change ->
                                    change.remove() ? change.key() + " unset" : change.key() + "=" + change.value())
                            .collect(Collectors.joining(", "));
            requestAuditRecorder.add(QUOTAS, entity, answer.entries().get(index).errorCode(), changes);
        }
    }

    private static void unregister(
            UnregisterBrokerRequestData request,
            UnregisterBrokerResponseData answer,
            RequestAuditRecorder requestAuditRecorder) {
        requestAuditRecorder.add(UNREGISTER, Integer.toString(request.brokerId()), answer.errorCode());
    }

    private static void updateFeatures(
            UpdateFeaturesRequestData request,
            UpdateFeaturesResponseData answer,
            RequestAuditRecorder requestAuditRecorder) {
        if (!request.validateOnly()) {
            String changes = request.featureUpdates().stream()
                    .map(update -> update.feature() + "=" + update.maxVersionLevel())
                    .collect(Collectors.joining(", "));
            requestAuditRecorder.add(FEATURES, "", answer.errorCode(), changes);
        }
    }

    private static void writeMarkers(
            WriteTxnMarkersRequestData request,
            WriteTxnMarkersResponseData answer,
            RequestAuditRecorder requestAuditRecorder) {
        answer.markers()
                .forEach(marker -> requestAuditRecorder.add(
                        MARKERS,
                        Long.toString(marker.producerId()),
                        TopicAuditExtractors.firstError(
                                marker.topics(),
                                topic -> TopicAuditExtractors.firstError(
                                        topic.partitions(), partition -> partition.errorCode()))));
    }
}
