package io.millrace.kafka.api.admin;

import io.millrace.common.IpAddress;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.RequestContext;
import io.millrace.metadata.service.QuotaService;
import io.millrace.security.quota.QuotaEntity;
import io.millrace.security.quota.QuotaEntityType;
import io.millrace.security.quota.QuotaFilter;
import io.millrace.security.quota.QuotaFilter.Match;
import io.millrace.security.quota.QuotaKind;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData.ComponentData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.EntityData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.EntryData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.ValueData;
import org.apache.kafka.common.protocol.Errors;

/**
 * DescribeClientQuotas (key 48), versions 0-1, which differ in encoding only (KIP-546). Invalid filters are rejected as
 * in Kafka.
 */
final class DescribeClientQuotasHandler
        implements ApiHandler<DescribeClientQuotasRequestData, DescribeClientQuotasResponseData> {
    private static final byte EXACT = 0;
    private static final byte DEFAULT = 1;
    private static final byte ANY = 2;

    private final QuotaService quotas;

    DescribeClientQuotasHandler(QuotaService quotas) {
        this.quotas = quotas;
    }

    @Override
    public Future<DescribeClientQuotasResponseData> handle(
            RequestContext context, DescribeClientQuotasRequestData request) {
        Map<QuotaEntityType, Match> parts = new EnumMap<>(QuotaEntityType.class);
        for (ComponentData component : request.components()) {
            if (component.entityType().isEmpty()) {
                return reject(Errors.INVALID_REQUEST, "A filter component has no entity type.");
            }
            Optional<QuotaEntityType> subject = QuotaEntityType.forName(component.entityType());
            if (subject.isEmpty()) {
                return reject(
                        Errors.UNSUPPORTED_VERSION,
                        "Unsupported quota entity type '" + component.entityType()
                                + "'. The supported types are user, client-id and ip.");
            }
            boolean known = component.matchType() >= EXACT && component.matchType() <= ANY;
            if (!known || (component.matchType() == EXACT) == (component.match() == null)) {
                return reject(
                        Errors.INVALID_REQUEST,
                        "The match type must be 0 (exact name), 1 (default) or 2 (any specified name), and only type"
                                + " 0 takes a name.");
            }
            if (parts.put(subject.get(), match(component)) != null) {
                return reject(
                        Errors.INVALID_REQUEST,
                        "Entity type '" + component.entityType() + "' appears more than once in the filter.");
            }
        }
        if (parts.containsKey(QuotaEntityType.IP) && parts.size() > 1) {
            return reject(Errors.INVALID_REQUEST, "The ip entity type cannot be combined with user or client-id.");
        }
        QuotaFilter filter = new QuotaFilter(parts, request.strict());
        List<EntryData> entries = new ArrayList<>();
        quotas.quotas().limits().forEach((entity, limits) -> {
            if (filter.matches(entity)) {
                entries.add(entry(entity, limits));
            }
        });
        return Future.succeededFuture(
                new DescribeClientQuotasResponseData().setErrorMessage("").setEntries(entries));
    }

    private static Match match(ComponentData component) {
        return switch (component.matchType()) {
            case EXACT ->
                new Match.Named(
                        component.entityType().equals(QuotaEntityType.IP.kafkaName())
                                ? IpAddress.canonical(component.match())
                                : component.match());
            case DEFAULT -> new Match.Default();
            default -> new Match.Any();
        };
    }

    private static EntryData entry(QuotaEntity entity, Map<QuotaKind, Double> limits) {
        List<EntityData> names = new ArrayList<>();
        entity.names()
                .forEach((subject, name) -> names.add(
                        new EntityData().setEntityType(subject.kafkaName()).setEntityName(name.orElse(null))));
        List<ValueData> values = new ArrayList<>();
        limits.forEach((kind, rate) ->
                values.add(new ValueData().setKey(kind.kafkaName()).setValue(rate)));
        return new EntryData().setEntity(names).setValues(values);
    }

    private static Future<DescribeClientQuotasResponseData> reject(Errors error, String message) {
        return Future.succeededFuture(new DescribeClientQuotasResponseData()
                .setErrorCode(error.code())
                .setErrorMessage(message)
                .setEntries(null));
    }
}
