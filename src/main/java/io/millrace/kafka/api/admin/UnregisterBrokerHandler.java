package io.millrace.kafka.api.admin;

import io.millrace.common.Outcome;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.service.PartitionAdminService;
import io.vertx.core.Future;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UnregisterBrokerResponseData;

/**
 * UnregisterBroker (key 64), version 0. Differs from Kafka: a broker that is running or has replicas is rejected,
 * because its metadata log counts toward the quorum and its replicas toward durability.
 */
final class UnregisterBrokerHandler implements ApiHandler<UnregisterBrokerRequestData, UnregisterBrokerResponseData> {
    private final PartitionAdminService partitions;

    UnregisterBrokerHandler(PartitionAdminService partitions) {
        this.partitions = partitions;
    }

    @Override
    public Future<UnregisterBrokerResponseData> handle(RequestContext context, UnregisterBrokerRequestData request) {
        return partitions
                .unregister(request.brokerId(), false, context.access())
                .map(UnregisterBrokerHandler::toResponse);
    }

    private static UnregisterBrokerResponseData toResponse(Outcome<BrokerRegistration> outcome) {
        UnregisterBrokerResponseData response = new UnregisterBrokerResponseData().setErrorMessage(null);
        return outcome instanceof Outcome.Refused<BrokerRegistration> refused
                ? response.setErrorCode(ErrorCodes.of(refused.error().reason()).code())
                        .setErrorMessage(refused.error().message())
                : response;
    }
}
