package io.millrace.metadata.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.KafkaImported;
import io.millrace.metadata.controller.security.QuotaDecisions;
import io.millrace.metadata.imported.ImportedKafkaMetadata;
import io.millrace.metadata.imported.KafkaRecord;
import io.millrace.security.quota.QuotaChange;
import io.millrace.security.quota.QuotaEntity;
import io.millrace.security.quota.QuotaEntityType;
import io.millrace.security.quota.QuotaKind;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class QuotaJournalTest {
    private static final QuotaEntity ANN = new QuotaEntity(Map.of(QuotaEntityType.USER, Optional.of("ann")));

    private static QuotaChange set(Optional<Double> rate, QuotaChange.EntityComponent... names) {
        return new QuotaChange(List.of(names), List.of(new QuotaChange.Op("producer_byte_rate", rate)));
    }

    private static QuotaChange.EntityComponent user(String name) {
        return new QuotaChange.EntityComponent("user", Optional.of(name));
    }

    private static final QuotaChange.EntityComponent EVERY_CLIENT =
            new QuotaChange.EntityComponent("client-id", Optional.empty());

    private static List<MetadataChange> copy(List<MetadataChange> changes) throws IOException {
        List<MetadataChange> read = new ArrayList<>();
        for (MetadataChange change : changes) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            MetadataChangeCodec.write(new DataOutputStream(bytes), change);
            read.add(MetadataChangeCodec.read(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray()))));
        }
        return read;
    }

    @Test
    void quotasComeBackFromTheJournal() throws IOException {
        ClusterState empty = ClusterState.empty(1);
        ClusterState state = empty.apply(QuotaDecisions.alter(
                        empty,
                        List.of(
                                set(Optional.of(1_000.0), user("ann"), EVERY_CLIENT),
                                set(Optional.of(7.0), user("bob")),
                                set(Optional.empty(), user("bob"))))
                .changes());

        ClusterState read = empty.apply(copy(state.toChanges()));

        assertThat(read.image().security().quotas())
                .isEqualTo(state.image().security().quotas());
        assertThat(read.image().security().quotas().limits())
                .isEqualTo(Map.of(
                        new QuotaEntity(Map.of(
                                QuotaEntityType.USER, Optional.of("ann"), QuotaEntityType.CLIENT_ID, Optional.empty())),
                        Map.of(QuotaKind.PRODUCED_BYTES, 1_000.0)));
    }

    @Test
    void quotasOfAKafkaHoldUntilTheyAreTakenAway() throws IOException {
        KafkaRecord record = new KafkaRecord(
                "ClientQuotaRecord",
                Map.of(
                        "Entity.0.EntityType", "user",
                        "Entity.0.EntityName", "ann",
                        "Key", "producer_byte_rate",
                        "Remove", "false",
                        "Value", "1000000.0"));
        ClusterState taken = ClusterState.empty(1)
                .apply(List.of(new KafkaImported(new ImportedKafkaMetadata("source", List.of(record)))));
        assertThat(taken.image().security().quotas().limits())
                .isEqualTo(Map.of(ANN, Map.of(QuotaKind.PRODUCED_BYTES, 1_000_000.0)));

        ClusterState state = taken.apply(QuotaDecisions.alter(taken, List.of(set(Optional.empty(), user("ann"))))
                .changes());

        assertThat(ClusterState.empty(1)
                        .apply(copy(state.toChanges()))
                        .image()
                        .security()
                        .quotas()
                        .isEmpty())
                .isTrue();
    }
}
