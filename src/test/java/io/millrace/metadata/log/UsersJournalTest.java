package io.millrace.metadata.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Secret;
import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.KafkaImported;
import io.millrace.metadata.MetadataChange.SessionsRevoked;
import io.millrace.metadata.controller.DefaultReplication;
import io.millrace.metadata.controller.security.UserChange;
import io.millrace.metadata.controller.security.UserDecisions;
import io.millrace.metadata.imported.ImportedKafkaMetadata;
import io.millrace.metadata.imported.KafkaRecord;
import io.millrace.security.login.ScramCredential;
import io.millrace.security.login.ScramMechanism;
import io.millrace.security.login.Users;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Users over a restart, and over a takeover from a Kafka. */
class UsersJournalTest {
    private static final ScramCredential CREDENTIAL =
            ScramCredential.of(ScramMechanism.SHA_256, Secret.of("marked"), new byte[] {1, 2, 3}, 4_096);

    private static UserChange set(String user) {
        return new UserChange(user, ScramMechanism.SHA_256, Optional.of(CREDENTIAL));
    }

    private static UserChange delete(String user) {
        return new UserChange(user, ScramMechanism.SHA_256, Optional.empty());
    }

    @Test
    void usersComeBackFromTheJournal() throws IOException {
        var decision = UserDecisions.alter(
                ClusterState.empty(1), List.of(set("ann"), set("bob"), delete("bob"), delete("eve")), new Random(1));
        ClusterState state = ClusterState.empty(1).apply(decision.changes());

        ClusterState read = ClusterState.empty(1).apply(copy(state.toChanges()));

        assertThat(decision.reply()).containsExactly(true, true, true, false);
        assertThat(read.image().security()).isEqualTo(state.image().security());
        assertThat(users(read).credentials()).isEqualTo(Map.of("ann", List.of(CREDENTIAL)));
        assertThat(users(read).secret()).hasSize(64);
        assertThat(state + " " + decision).doesNotContain("marked", users(read).secret());
    }

    @Test
    void endedLoginsComeBackAndStopNoOlderVersion() throws IOException {
        ClusterState state = ClusterState.empty(1);
        state = state.apply(
                UserDecisions.revokeSessions(state, "user ann", 100, 0).changes());
        state = state.apply(
                UserDecisions.revokeSessions(state, "user bob", 200, 0).changes());

        ClusterState read = ClusterState.empty(1).apply(copy(state.toChanges()));

        assertThat(users(read).revokedSessions().revokedUntilMs("user ann")).isEqualTo(100);
        assertThat(read.image().security()).isEqualTo(state.image().security());
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        MetadataChangeCodec.write(
                new DataOutputStream(written), new SessionsRevoked(users(state).revokedSessions()));
        assertThat(written.toByteArray()).as("settings of node -2").startsWith(8, -1, -1, -1, -2);
    }

    @Test
    void recordedDefaultsAndRevokedSessionsAreStoredSeparately() throws IOException {
        ClusterState empty = ClusterState.empty(1);
        ClusterState revoked = empty.apply(
                UserDecisions.revokeSessions(empty, "user ann", 100, 0).changes());

        ClusterState replayed = revoked.apply(copy(
                List.of(DefaultReplication.atBootstrap(BrokerConfig.defaults().with("cluster", "a:1,b:1,c:1"))
                        .getFirst())));

        for (ClusterState state : List.of(replayed, empty.apply(copy(replayed.toChanges())))) {
            assertThat(DefaultReplication.of(BrokerConfig.defaults(), state.image()))
                    .isEqualTo(3);
            assertThat(users(state).revokedSessions()).isEqualTo(users(revoked).revokedSessions());
        }
    }

    @Test
    void onlyTheirOwnerReadsJournals(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("journal"), "");

        OwnerOnlyPermissions.restrict(file);

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void usersOfAKafkaLogInUntilTheyAreDeleted() throws IOException {
        ImportedKafkaMetadata legacy = new ImportedKafkaMetadata("source", List.of(record("old"), record("gone")));
        ClusterState taken = ClusterState.empty(1).apply(List.of(new KafkaImported(legacy)));
        assertThat(users(taken).credential("old", ScramMechanism.SHA_256)).contains(CREDENTIAL);

        ClusterState state = taken.apply(UserDecisions.alter(taken, List.of(delete("gone")), new Random(1))
                .changes());

        ClusterState read = ClusterState.empty(1).apply(copy(state.toChanges()));
        assertThat(users(read).credentials()).containsOnlyKeys("old");
        assertThat(taken.toString()).doesNotContain(base64(CREDENTIAL.storedKey()));
    }

    private static KafkaRecord record(String user) {
        return new KafkaRecord(
                "UserScramCredentialRecord",
                Map.of(
                        "Name",
                        user,
                        "Mechanism",
                        "1",
                        "Iterations",
                        "4096",
                        "Salt",
                        base64(CREDENTIAL.salt()),
                        "StoredKey",
                        base64(CREDENTIAL.storedKey()),
                        "ServerKey",
                        base64(CREDENTIAL.serverKey())));
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    private static Users users(ClusterState state) {
        return state.image().security().users();
    }

    private static List<MetadataChange> copy(List<MetadataChange> changes) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (MetadataChange change : changes) {
            MetadataChangeCodec.write(new DataOutputStream(bytes), change);
        }
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes.toByteArray()));
        List<MetadataChange> read = new ArrayList<>();
        while (in.available() > 0) {
            read.add(MetadataChangeCodec.read(in));
        }
        return read;
    }
}
