package io.millrace.kafka.api.connection;

import static org.apache.kafka.common.protocol.ApiKeys.PRODUCE_API_VERSIONS_RESPONSE_MIN_VERSION;

import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ApiTable;
import io.millrace.kafka.api.ClientSoftware;
import io.millrace.kafka.api.Features;
import io.millrace.kafka.api.RequestContext;
import io.millrace.metadata.ChangeKind;
import io.millrace.metadata.ClusterView;
import io.vertx.core.Future;
import java.util.regex.Pattern;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersionCollection;
import org.apache.kafka.common.message.ApiVersionsResponseData.FinalizedFeatureKey;
import org.apache.kafka.common.message.ApiVersionsResponseData.SupportedFeatureKey;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * ApiVersions (key 18), versions 0-5: v1 adds the throttle time, v3 is flexible and names the client's software
 * (KIP-511), v5 names the broker that the client expects, so that misrouting is detected (KIP-1242).
 *
 * <p>As in Kafka, the minimum Produce version is advertised as 0 although 3 is the lowest supported: older librdkafka
 * assumes that a broker without Produce v0 does not support compression (KAFKA-18659). The only Kafka feature listed is
 * {@code transaction.version}, which tells producers that each transaction gets its own epoch (KIP-890); the others
 * would imply APIs that this broker does not have. A cluster also reports its metadata level, as Kafka does with {@code
 * metadata.version}.
 */
final class ApiVersionsHandler implements ApiHandler<ApiVersionsRequestData, ApiVersionsResponseData> {
    private static final Pattern SOFTWARE = Pattern.compile("[a-zA-Z0-9](?:[a-zA-Z0-9\\-.]*[a-zA-Z0-9])?");
    private static final short CLIENT_SOFTWARE_SINCE = 3;
    private static final int NO_NODE = -1;

    private final ApiTable apis;
    private final ClusterView cluster;
    private final int nodeId;

    ApiVersionsHandler(ApiTable apis, ClusterView cluster, int nodeId) {
        this.apis = apis;
        this.cluster = cluster;
        this.nodeId = nodeId;
    }

    @Override
    public Future<ApiVersionsResponseData> handle(RequestContext context, ApiVersionsRequestData request) {
        if (context.sasl().isInProgress()) {
            context.closeConnection("unexpected ApiVersions request during SASL authentication");
            return Future.succeededFuture(new ApiVersionsResponseData().setErrorCode(Errors.ILLEGAL_SASL_STATE.code()));
        }
        Errors refusal = validate(context.apiVersion(), request);
        if (refusal == Errors.NONE) {
            context.setSoftware(new ClientSoftware(request.clientSoftwareName(), request.clientSoftwareVersion()));
        }
        return Future.succeededFuture(
                refusal == Errors.NONE
                        ? features(new ApiVersionsResponseData().setApiKeys(advertised()))
                        : new ApiVersionsResponseData().setErrorCode(refusal.code()));
    }

    private Errors validate(short version, ApiVersionsRequestData request) {
        if (version >= CLIENT_SOFTWARE_SINCE
                && !(isValidSoftware(request.clientSoftwareName())
                        && isValidSoftware(request.clientSoftwareVersion()))) {
            return Errors.INVALID_REQUEST;
        }
        String clusterId = request.clusterId();
        if ((clusterId == null) != (request.nodeId() == NO_NODE)) {
            return Errors.INVALID_REQUEST;
        }
        boolean meansUs =
                clusterId == null || (clusterId.equals(cluster.image().clusterId()) && request.nodeId() == nodeId);
        return meansUs ? Errors.NONE : Errors.REBOOTSTRAP_REQUIRED;
    }

    private static boolean isValidSoftware(String software) {
        return SOFTWARE.matcher(software).matches();
    }

    /** The minimum version is reported as 1, because clients reject 0 before version 4 of this API (KAFKA-17011). */
    private ApiVersionsResponseData features(ApiVersionsResponseData answer) {
        short transactions = Features.level(Features.TRANSACTION_VERSION);
        add(answer, Features.TRANSACTION_VERSION, transactions, transactions);
        int level = cluster.featureLevel();
        if (level > 0) {
            add(answer, Features.METADATA_LEVEL, (short) ChangeKind.HIGHEST, (short) level);
        }
        return answer.setFinalizedFeaturesEpoch(0);
    }

    private static void add(ApiVersionsResponseData answer, String feature, short highest, short level) {
        answer.supportedFeatures()
                .add(new SupportedFeatureKey()
                        .setName(feature)
                        .setMinVersion((short) 1)
                        .setMaxVersion(highest));
        answer.finalizedFeatures()
                .add(new FinalizedFeatureKey()
                        .setName(feature)
                        .setMinVersionLevel(level)
                        .setMaxVersionLevel(level));
    }

    private ApiVersionCollection advertised() {
        ApiVersionCollection versions = new ApiVersionCollection();
        for (ApiTable.Entry entry : apis.entries()) {
            boolean produce = entry.key() == ApiKeys.PRODUCE;
            versions.add(new ApiVersion()
                    .setApiKey(entry.key().id)
                    .setMinVersion(produce ? PRODUCE_API_VERSIONS_RESPONSE_MIN_VERSION : entry.minVersion())
                    .setMaxVersion(entry.maxVersion()));
        }
        return versions;
    }
}
