package io.millrace.metadata.imported;

import io.millrace.security.quota.ClientQuotas;
import io.millrace.security.quota.QuotaEntity;
import io.millrace.security.quota.QuotaEntityType;
import io.millrace.security.quota.QuotaKind;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Converts client quotas imported from Kafka, which apply here unchanged. Stateless. */
public final class ImportedQuotas {
    /** Kafka's record name for a quota. */
    public static final String KIND = "ClientQuotaRecord";

    private ImportedQuotas() {}

    /** Returns the imported quotas, skipping entity types and quota types introduced by a newer Kafka version. */
    public static ClientQuotas of(ImportedKafkaMetadata legacy) {
        ClientQuotas quotas = ClientQuotas.NONE;
        for (KafkaRecord record : legacy.records(KIND)) {
            Optional<QuotaEntity> entity = entity(record);
            Optional<QuotaKind> kind = QuotaKind.forName(record.text("Key"));
            if (entity.isPresent() && kind.isPresent()) {
                Map<QuotaKind, Double> limits = new HashMap<>(quotas.limits().getOrDefault(entity.get(), Map.of()));
                limits.put(kind.get(), Double.valueOf(record.text("Value")));
                quotas = quotas.with(entity.get(), limits);
            }
        }
        return quotas;
    }

    private static Optional<QuotaEntity> entity(KafkaRecord record) {
        Map<QuotaEntityType, Optional<String>> names = new HashMap<>();
        for (int part = 0; record.fields().containsKey("Entity." + part + ".EntityType"); part++) {
            Optional<QuotaEntityType> subject = QuotaEntityType.forName(record.text("Entity." + part + ".EntityType"));
            if (subject.isEmpty()) {
                return Optional.empty();
            }
            names.put(subject.get(), Optional.ofNullable(record.fields().get("Entity." + part + ".EntityName")));
        }
        return Optional.of(new QuotaEntity(names));
    }
}
