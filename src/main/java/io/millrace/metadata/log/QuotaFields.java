package io.millrace.metadata.log;

import io.millrace.metadata.MetadataChange.QuotaChanged;
import io.millrace.security.quota.QuotaEntity;
import io.millrace.security.quota.QuotaEntityType;
import io.millrace.security.quota.QuotaKind;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Serializes client quotas: the entity, then Kafka's name and the limit for each quota. Stateless. */
final class QuotaFields {
    private QuotaFields() {}

    static void write(DataOutput out, QuotaChanged quota) throws IOException {
        Fields.writeList(out, List.copyOf(quota.entity().names().entrySet()), (to, part) -> {
            to.writeUTF(part.getKey().kafkaName());
            to.writeBoolean(part.getValue().isPresent());
            to.writeUTF(part.getValue().orElse(""));
        });
        Fields.writeList(out, List.copyOf(quota.limits().entrySet()), (to, limit) -> {
            to.writeUTF(limit.getKey().kafkaName());
            to.writeDouble(limit.getValue());
        });
    }

    static QuotaChanged read(DataInput in) throws IOException {
        Map<QuotaEntityType, Optional<String>> names = new HashMap<>();
        for (Map.Entry<QuotaEntityType, Optional<String>> part : Fields.readList(in, QuotaFields::readName)) {
            names.put(part.getKey(), part.getValue());
        }
        Map<QuotaKind, Double> limits = new HashMap<>();
        for (Map.Entry<QuotaKind, Double> limit : Fields.readList(in, QuotaFields::readLimit)) {
            limits.put(limit.getKey(), limit.getValue());
        }
        return new QuotaChanged(new QuotaEntity(names), limits);
    }

    private static Map.Entry<QuotaEntityType, Optional<String>> readName(DataInput in) throws IOException {
        QuotaEntityType subject = QuotaEntityType.forName(in.readUTF()).orElseThrow(QuotaFields::newerVersionError);
        boolean named = in.readBoolean();
        String name = in.readUTF();
        return Map.entry(subject, named ? Optional.of(name) : Optional.empty());
    }

    private static Map.Entry<QuotaKind, Double> readLimit(DataInput in) throws IOException {
        return Map.entry(QuotaKind.forName(in.readUTF()).orElseThrow(QuotaFields::newerVersionError), in.readDouble());
    }

    private static IOException newerVersionError() {
        return new NewerVersionException("a quota of an unknown type was");
    }
}
