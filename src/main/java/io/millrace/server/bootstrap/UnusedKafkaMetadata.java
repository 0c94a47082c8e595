package io.millrace.server.bootstrap;

import io.millrace.common.config.key.ConfigTable;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerConfigChanged;
import io.millrace.metadata.imported.ImportedAcls;
import io.millrace.metadata.imported.ImportedQuotas;
import io.millrace.metadata.imported.ImportedTokens;
import io.millrace.metadata.imported.ImportedUsers;
import io.millrace.metadata.imported.KafkaRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the imported Kafka metadata that is retained but has no effect in Millrace, for the operator. */
final class UnusedKafkaMetadata {
    /**
     * Not reported: these are either applied or, for topics and feature levels, only describe the Kafka installation
     * itself.
     */
    private static final Set<String> NOT_REPORTED =
            Set.of(ImportedUsers.KIND, ImportedQuotas.KIND, "TopicRecord", "FeatureLevelRecord");

    private static final String SETTING = "ConfigRecord";

    private UnusedKafkaMetadata() {}

    /**
     * Returns one phrase per kind of unused metadata, or an empty list if everything is applied.
     *
     * @param changes the metadata that has a Millrace equivalent; configs in it that have no effect are listed like
     *     broker configs
     */
    static List<String> describe(
            List<KafkaRecord> kept, List<MetadataChange> changes, boolean accessControlled, boolean withTokens) {
        Map<String, List<KafkaRecord>> byKind =
                kept.stream().collect(Collectors.groupingBy(KafkaRecord::kind, TreeMap::new, Collectors.toList()));
        List<String> names = new ArrayList<>();
        byKind.forEach((kind, records) -> {
            if (kind.equals(ImportedAcls.KIND)) {
                if (!accessControlled) {
                    names.add("ACLs (" + records.size() + "), until authorizer.class.name names an authorizer");
                }
            } else if (kind.equals(ImportedTokens.KIND)) {
                if (!withTokens) {
                    names.add("delegation tokens (" + records.size() + "), until delegation.token.secret.key is set");
                }
            } else if (!kind.equals(SETTING) && !NOT_REPORTED.contains(kind)) {
                names.add(records.size() + " " + kind);
            }
        });
        String settings = Stream.concat(
                        byKind.getOrDefault(SETTING, List.of()).stream().map(record -> record.text("Name")),
                        changes.stream().flatMap(UnusedKafkaMetadata::settings))
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        if (!settings.isEmpty()) {
            names.add("configs " + settings);
        }
        return names;
    }

    private static Stream<String> settings(MetadataChange change) {
        return change instanceof BrokerConfigChanged node
                ? node.overrides().keySet().stream()
                        .filter(name -> ConfigTable.BROKER.find(name).isEmpty())
                : Stream.empty();
    }
}
