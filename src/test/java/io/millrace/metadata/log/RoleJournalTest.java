package io.millrace.metadata.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.security.AclDecisions;
import io.millrace.metadata.controller.security.RoleDecisions;
import io.millrace.security.access.AclEntry;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;
import io.millrace.security.access.RoleMember;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RoleJournalTest {
    private static final AclEntry ANALYSTS_READ = new AclEntry(
            new ResourcePattern(ResourceKind.TOPIC, "orders", false), "Role:analyst", "*", Operation.READ, true);

    private static List<MetadataChange> copy(List<MetadataChange> changes) throws IOException {
        List<MetadataChange> read = new ArrayList<>();
        for (MetadataChange change : changes) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            MetadataChangeCodec.write(new DataOutputStream(bytes), change);
            read.add(MetadataChangeCodec.read(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray()))));
        }
        return read;
    }

    private static ClusterState state(List<AclEntry> rules) {
        ClusterState empty = ClusterState.empty(1);
        return empty.apply(AclDecisions.add(empty, rules).changes());
    }

    private static AclEntry has(String role, String member) {
        return new RoleMember(role, member).toAcl();
    }

    @Test
    void rolesComeBackFromTheJournalBesideTheRules() throws IOException {
        ClusterState state = state(List.of(ANALYSTS_READ, has("analyst", "User:ann"), has("analyst", "Group:ops")));

        ClusterState read = ClusterState.empty(1).apply(copy(state.toChanges()));

        assertThat(read.image().security().acls())
                .isEqualTo(state.image().security().acls());
        assertThat(read.image().security().acls().roles().members())
                .isEqualTo(Map.of("analyst", Set.of("User:ann", "Group:ops")));
        assertThat(read.image().security().acls().all()).containsExactly(ANALYSTS_READ);
    }

    @Test
    void whatIsSoAlreadyChangesNothing() {
        ClusterState state = state(List.of(has("analyst", "User:ann")));

        Decision<Set<String>> again =
                RoleDecisions.alter(state, "analyst", List.of("User:ann"), List.of("User:nobody"));

        assertThat(again.changes()).isEmpty();
        assertThat(again.reply()).containsExactly("User:ann");
        assertThat(AclDecisions.add(state, List.of(has("analyst", "User:ann"))))
                .isEqualTo(new Decision<>(List.of(), 0));
    }

    @Test
    void aFilterForSomebodyTakesRolesAwayWithTheRules() {
        AclEntry annWrites = new AclEntry(ANALYSTS_READ.pattern(), "User:ann", "*", Operation.WRITE, true);
        ClusterState state =
                state(List.of(ANALYSTS_READ, annWrites, has("analyst", "User:ann"), has("analyst", "User:bob")));

        Decision<List<List<AclEntry>>> removal =
                AclDecisions.remove(state, List.of(rule -> rule.principal().equals("User:ann")));

        assertThat(removal.reply().get(0)).containsExactlyInAnyOrder(annWrites, has("analyst", "User:ann"));
        ClusterState after = state.apply(removal.changes());
        assertThat(after.image().security().acls().roles().of("analyst")).containsExactly("User:bob");
        assertThat(after.image().security().acls().all()).containsExactly(ANALYSTS_READ);
    }
}
