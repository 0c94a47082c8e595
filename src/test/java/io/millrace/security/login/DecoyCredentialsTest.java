package io.millrace.security.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.millrace.common.Secret;
import io.millrace.testkit.ManualClock;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.junit.jupiter.api.Test;

/** What strangers to the cluster see of names: nothing that tells which of them are users. */
class DecoyCredentialsTest {
    private static final List<String> NAMES =
            IntStream.range(0, 4_000).mapToObj(number -> "name " + number).toList();

    private final SecureRandom random = new SecureRandom();

    /** What a client is shown before it has to prove anything. */
    private record Shown(int rounds, SaltFormat salt) {
        Shown(ScramCredential credential) {
            this(credential.iterations(), SaltFormat.of(credential.salt()));
        }
    }

    private static UserDirectory directory(Users users) {
        return new ListenerUserDirectory(() -> users, Map.of(), new ManualClock(0));
    }

    private static ScramCredential shown(Users users, String name, ScramMechanism mechanism) {
        return directory(users).credentials(name, mechanism).stream()
                .findFirst()
                .orElseGet(() -> directory(users).decoyCredential(name, mechanism));
    }

    private Users with(Users users, String name, byte[] salt, int rounds, ScramMechanism... mechanisms) {
        List<ScramCredential> credentials = new ArrayList<>();
        for (ScramMechanism mechanism : mechanisms) {
            byte[] key = new byte[32];
            random.nextBytes(key);
            credentials.add(new ScramCredential(mechanism, rounds, salt, key, key));
        }
        return users.with(name, credentials);
    }

    private byte[] bytes(int length) {
        byte[] salt = new byte[length];
        random.nextBytes(salt);
        return salt;
    }

    private byte[] kafkas() throws Exception {
        return new ScramFormatter(org.apache.kafka.common.security.scram.internals.ScramMechanism.SCRAM_SHA_256)
                .secureRandomBytes();
    }

    @Test
    void saltsAreAsKafkasToolsMakeThem() throws Exception {
        Users users = with(Users.NONE.withSecret("s"), "ann", kafkas(), 4_096, ScramMechanism.values());

        List<byte[]> invented = NAMES.stream()
                .map(name -> shown(users, name, ScramMechanism.SHA_256).salt())
                .toList();

        assertThat(invented).allSatisfy(salt -> assertThat(SaltFormat.of(salt)).isEqualTo(SaltFormat.DEFAULT));
        double long26 = invented.stream().filter(salt -> salt.length == 26).count() / (double) NAMES.size();
        // Numbers below 2^130 to the base of 36: what is longest begins with a 1.
        assertThat(long26).isCloseTo(0.406, within(0.05));
        assertThat(invented).filteredOn(salt -> salt.length == 26).allMatch(salt -> salt[0] == '1');
    }

    @Test
    void formsAreAsFrequentAsAmongUsers() throws Exception {
        Users users = Users.NONE.withSecret("s");
        for (int number = 0; number < 30; number++) {
            users = with(users, "kafka" + number, kafkas(), 8_192, ScramMechanism.values());
        }
        for (int number = 0; number < 10; number++) {
            users = with(users, "binary" + number, bytes(64), 4_096, ScramMechanism.SHA_512);
        }
        Users all = users;

        List<Shown> small = NAMES.stream()
                .map(name -> new Shown(shown(all, name, ScramMechanism.SHA_256)))
                .toList();
        List<Shown> large = NAMES.stream()
                .map(name -> new Shown(shown(all, name, ScramMechanism.SHA_512)))
                .toList();

        Shown binary = new Shown(4_096, new SaltFormat(SaltFormat.Alphabet.BYTES, 64));
        assertThat(small).as("one form for both mechanisms").isEqualTo(large);
        assertThat(small).containsOnly(binary, new Shown(8_192, SaltFormat.DEFAULT));
        assertThat(small.stream().filter(binary::equals).count() / (double) NAMES.size())
                .isCloseTo(0.25, within(0.05));
        assertThat(new Shown(shown(all, "binary1", ScramMechanism.SHA_256)))
                .as("what a user has no credential for")
                .isEqualTo(binary);
    }

    @Test
    void aNameKeepsWhatItShowsWhenOthersComeAndGo() throws Exception {
        Users before = Users.NONE.withSecret("s");
        for (int number = 0; number < 20; number++) {
            before = with(before, "kafka" + number, kafkas(), 8_192, ScramMechanism.values());
        }
        Users same = with(before, "another", kafkas(), 8_192, ScramMechanism.values());
        Users other = with(before, "other", bytes(24), 4_096, ScramMechanism.values());
        Users known = before;

        assertThat(NAMES)
                .allSatisfy(name -> assertThat(shown(same, name, ScramMechanism.SHA_512))
                        .isEqualTo(shown(known, name, ScramMechanism.SHA_512)));
        List<String> changed = NAMES.stream()
                .filter(name ->
                        !shown(other, name, ScramMechanism.SHA_512).equals(shown(known, name, ScramMechanism.SHA_512)))
                .toList();
        assertThat(changed.size() / (double) NAMES.size()).isCloseTo(1 / 21.0, within(0.03));
        assertThat(changed)
                .as("all at once, as with a new password")
                .allSatisfy(name -> assertThat(
                                shown(other, name, ScramMechanism.SHA_256).salt())
                        .isNotEqualTo(shown(known, name, ScramMechanism.SHA_256).salt()));
    }

    @Test
    void aNewPasswordChangesWhatIsInventedForTheUser() {
        Users before = with(Users.NONE.withSecret("s"), "ann", bytes(16), 4_096, ScramMechanism.SHA_512);
        Users after = with(before, "ann", bytes(16), 4_096, ScramMechanism.SHA_512);

        assertThat(shown(after, "ann", ScramMechanism.SHA_256).salt())
                .isNotEqualTo(shown(before, "ann", ScramMechanism.SHA_256).salt());
    }

    @Test
    void passwordsAreCheckedByTheMechanismThatUsersHave() {
        Users users = with(Users.NONE.withSecret("s"), "ann", bytes(16), 4_096, ScramMechanism.SHA_256);

        assertThat(directory(users).decoyCredential("nobody").mechanism()).isEqualTo(ScramMechanism.SHA_256);
        assertThat(new PasswordCheck(directory(users), new ManualClock(0)).verify("nobody", Secret.of("x")))
                .isEmpty();
    }

    @Test
    void copiesEveryFormOfSalt() {
        for (String salt : List.of("", "00ff12ab", "0123xyz", "Ab12", "a+/=", "ä\u0001")) {
            SaltFormat form = SaltFormat.of(salt.getBytes(java.nio.charset.StandardCharsets.ISO_8859_1));

            assertThat(form.generate(random)).hasSize(salt.length());
        }
    }
}
