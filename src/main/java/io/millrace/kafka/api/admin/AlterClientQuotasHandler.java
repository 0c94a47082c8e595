package io.millrace.kafka.api.admin;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.metadata.service.QuotaService;
import io.millrace.security.quota.QuotaChange;
import io.millrace.security.quota.QuotaEntity;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData.EntityData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData.EntryData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/**
 * AlterClientQuotas (key 49), versions 0-1, which differ in encoding only (KIP-546). Applies one change per entity;
 * entities fail independently.
 */
final class AlterClientQuotasHandler
        implements ApiHandler<AlterClientQuotasRequestData, AlterClientQuotasResponseData> {
    private final QuotaService quotas;

    AlterClientQuotasHandler(QuotaService quotas) {
        this.quotas = quotas;
    }

    @Override
    public Future<AlterClientQuotasResponseData> handle(RequestContext context, AlterClientQuotasRequestData request) {
        List<QuotaChange> changes = new ArrayList<>();
        List<Optional<ApiError>> complaints = new ArrayList<>();
        Set<QuotaEntity> seen = new HashSet<>();
        for (AlterClientQuotasRequestData.EntryData entry : request.entries()) {
            QuotaChange change = change(entry);
            Optional<String> complaint = change.validate()
                    .or(() -> seen.add(change.entity())
                            ? Optional.empty()
                            : Optional.of("The quota entity " + change.entity().describe()
                                    + " appears more than once in the request."));
            complaints.add(complaint.map(message -> new ApiError(Errors.INVALID_REQUEST, message)));
            if (complaint.isEmpty()) {
                changes.add(change);
            }
        }
        return request.validateOnly() || changes.isEmpty()
                ? Future.succeededFuture(toResponse(request, complaints, ApiError.NONE))
                : quotas.alter(changes).map(outcome -> toResponse(request, complaints, error(outcome)));
    }

    private static QuotaChange change(AlterClientQuotasRequestData.EntryData entry) {
        return new QuotaChange(
                entry.entity().stream()
                        .map(part -> new QuotaChange.EntityComponent(
                                part.entityType(), Optional.ofNullable(part.entityName())))
                        .toList(),
                entry.ops().stream()
                        .map(wish -> new QuotaChange.Op(
                                wish.key(), wish.remove() ? Optional.empty() : Optional.of(wish.value())))
                        .toList());
    }

    private static ApiError error(Outcome<Boolean> outcome) {
        if (outcome instanceof Outcome.Refused<Boolean> refused) {
            OperationError operationError = refused.error();
            return new ApiError(ErrorCodes.of(operationError.reason()), operationError.message());
        }
        return ApiError.NONE;
    }

    private static AlterClientQuotasResponseData toResponse(
            AlterClientQuotasRequestData request, List<Optional<ApiError>> complaints, ApiError outcome) {
        List<EntryData> entries = new ArrayList<>();
        for (int index = 0; index < complaints.size(); index++) {
            ApiError error = complaints.get(index).orElse(outcome);
            entries.add(new EntryData()
                    .setErrorCode(error.error().code())
                    .setErrorMessage(error.message())
                    .setEntity(request.entries().get(index).entity().stream()
                            .map(part -> new EntityData()
                                    .setEntityType(part.entityType())
                                    .setEntityName(part.entityName()))
                            .toList()));
        }
        return new AlterClientQuotasResponseData().setEntries(entries);
    }
}
