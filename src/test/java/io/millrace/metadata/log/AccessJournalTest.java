package io.millrace.metadata.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.KafkaImported;
import io.millrace.metadata.controller.security.AclDecisions;
import io.millrace.metadata.imported.ImportedKafkaMetadata;
import io.millrace.metadata.imported.KafkaRecord;
import io.millrace.security.access.AclEntry;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Access rules over a restart, and over a takeover from a Kafka. */
class AccessJournalTest {
    private static final AclEntry ANN = rule("orders", true, "User:ann", Operation.READ);
    private static final AclEntry BOB = rule("orders", true, "User:bob", Operation.ALL);
    private static final AclEntry EVE = rule("*", false, "User:eve", Operation.WRITE);

    private static AclEntry rule(String topic, boolean prefixed, String principal, Operation operation) {
        return new AclEntry(
                new ResourcePattern(ResourceKind.TOPIC, topic, prefixed), principal, "10.0.0.0/8", operation, true);
    }

    @Test
    void rulesComeBackFromTheJournal() throws IOException {
        var added = AclDecisions.add(ClusterState.empty(1), List.of(ANN, BOB, EVE, ANN));
        ClusterState state = ClusterState.empty(1).apply(added.changes());
        var removed = AclDecisions.remove(state, List.of(BOB::equals, EVE::equals, rule -> false));
        ClusterState left = state.apply(removed.changes());

        assertThat(added.reply()).isEqualTo(3);
        assertThat(removed.reply()).containsExactly(List.of(BOB), List.of(EVE), List.of());
        assertThat(rules(reopened(state))).containsExactlyInAnyOrder(ANN, BOB, EVE);
        assertThat(rules(reopened(left))).containsExactly(ANN);
    }

    @Test
    void rulesOfAKafkaHoldUntilTheyAreRemoved() throws IOException {
        ImportedKafkaMetadata legacy = new ImportedKafkaMetadata("source", List.of(record("orders"), record("gone")));
        ClusterState taken = ClusterState.empty(1).apply(List.of(new KafkaImported(legacy)));
        ClusterState left = taken.apply(
                AclDecisions.remove(taken, List.of(rule -> rule.pattern().name().equals("gone")))
                        .changes());

        assertThat(rules(taken)).hasSize(2).contains(ANN);
        assertThat(rules(reopened(left))).containsExactly(ANN);
    }

    private static KafkaRecord record(String topic) {
        return new KafkaRecord(
                "AccessControlEntryRecord",
                Map.of(
                        "ResourceType", "2",
                        "ResourceName", topic,
                        "PatternType", "4",
                        "Principal", "User:ann",
                        "Host", "10.0.0.0/8",
                        "Operation", "3",
                        "PermissionType", "3"));
    }

    private static List<AclEntry> rules(ClusterState state) {
        return state.image().security().acls().all();
    }

    private static ClusterState reopened(ClusterState state) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (MetadataChange change : state.toChanges()) {
            MetadataChangeCodec.write(new DataOutputStream(bytes), change);
        }
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes.toByteArray()));
        List<MetadataChange> read = new ArrayList<>();
        while (in.available() > 0) {
            read.add(MetadataChangeCodec.read(in));
        }
        return ClusterState.empty(1).apply(read);
    }
}
