package io.millrace.feature.resources.file;

import io.millrace.feature.resources.file.Declaration.Quota;
import io.millrace.feature.resources.yaml.Fields;
import io.millrace.feature.resources.yaml.YamlNode;
import io.millrace.security.quota.QuotaChange;
import io.millrace.security.quota.QuotaChange.EntityComponent;
import io.millrace.security.quota.QuotaChange.Op;
import io.millrace.security.quota.QuotaEntityType;
import io.millrace.security.quota.QuotaKind;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads an item of the {@code quotas} section. Stateless. */
public final class QuotaReader {
    /** The name of the default entity, as Kafka's tools print it. */
    public static final String DEFAULT = "<default>";

    private static final List<String> KEYS = Stream.concat(
                    Stream.of(QuotaEntityType.values()).map(QuotaReader::key),
                    Stream.of(QuotaKind.values()).map(QuotaKind::kafkaName))
            .toList();

    private QuotaReader() {}

    /** Returns the key that names an entity of this type. */
    public static String key(QuotaEntityType type) {
        return type == QuotaEntityType.CLIENT_ID ? "clientId" : type.kafkaName();
    }

    static Quota read(YamlNode node) {
        Fields fields = new Fields(node, "a quota", KEYS);
        List<EntityComponent> entity = new ArrayList<>();
        for (QuotaEntityType type : QuotaEntityType.values()) {
            fields.find(key(type))
                    .map(name -> Optional.of(name.name("The " + key(type))).filter(text -> !text.equals(DEFAULT)))
                    .ifPresent(name -> entity.add(new EntityComponent(type.kafkaName(), name)));
        }
        List<Op> limits = new ArrayList<>();
        for (QuotaKind kind : QuotaKind.values()) {
            fields.find(kind.kafkaName())
                    .ifPresent(rate -> limits.add(new Op(kind.kafkaName(), Optional.of(rate(kind, rate)))));
        }
        QuotaChange change = new QuotaChange(entity, limits);
        change.validate().ifPresent(why -> {
            throw node.error(why);
        });
        if (limits.isEmpty()) {
            throw node.error("The quota has no limit. Add one, such as 'producer_byte_rate: 1MB'.");
        }
        return new Quota(node.line(), change.entity(), change.applyTo(Map.of()));
    }

    private static double rate(QuotaKind kind, YamlNode node) {
        String text = ValueReader.quantity(kind.kafkaName(), node);
        if (!text.matches("-?[0-9]+(\\.[0-9]+)?")) {
            throw node.error(
                    kind.kafkaName() + " must be a number, or a size such as 1MB for a byte rate, not '" + text + "'.");
        }
        return Double.parseDouble(text);
    }

    /** Returns a rate without an exponent or trailing zeros. */
    public static String format(double rate) {
        return BigDecimal.valueOf(rate).stripTrailingZeros().toPlainString();
    }
}
