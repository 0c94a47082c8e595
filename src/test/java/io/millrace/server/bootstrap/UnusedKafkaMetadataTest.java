package io.millrace.server.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.metadata.MetadataChange.BrokerConfigChanged;
import io.millrace.metadata.imported.KafkaRecord;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UnusedKafkaMetadataTest {
    private static final List<KafkaRecord> KEPT = List.of(
            new KafkaRecord("TopicRecord", Map.of("Name", "orders")),
            new KafkaRecord("FeatureLevelRecord", Map.of("Name", "group.version")),
            new KafkaRecord("UserScramCredentialRecord", Map.of("Name", "ann")),
            new KafkaRecord("AccessControlEntryRecord", Map.of("Principal", "User:ann")),
            new KafkaRecord("DelegationTokenRecord", Map.of("TokenId", "t")),
            new KafkaRecord("ConfigRecord", Map.of("Name", "remote.storage.enable")),
            new KafkaRecord("ConfigRecord", Map.of("Name", "log.cleaner.threads")),
            new KafkaRecord("OfTheFutureRecord", Map.of()));

    @Test
    void namesWhatSomebodyCouldMiss() {
        assertThat(UnusedKafkaMetadata.describe(
                        KEPT,
                        List.of(new BrokerConfigChanged(-1, Map.of("num.io.threads", "16", "log.retention.ms", "1"))),
                        false,
                        false))
                .containsExactly(
                        "ACLs (1), until authorizer.class.name names an authorizer",
                        "delegation tokens (1), until delegation.token.secret.key is set",
                        "1 OfTheFutureRecord",
                        "configs log.cleaner.threads, num.io.threads, remote.storage.enable");
    }

    @Test
    void isSilentAboutWhatIsInForce() {
        assertThat(UnusedKafkaMetadata.describe(KEPT.subList(0, 5), List.of(), true, true))
                .isEmpty();
    }
}
