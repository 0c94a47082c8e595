package io.millrace.security.keys;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.Secret;
import io.millrace.testkit.OpenSsl;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys in all the forms that openssl and the JDK write. */
@Tag("programs")
class KeySourceTest {
    /** The JDK takes no other letters for its stores. */
    private static final Secret ASCII = Secret.of("password");

    private static Path directory = Path.of("");
    private static OpenSsl openssl = new OpenSsl(directory);

    @BeforeAll
    static void makeKeys(@TempDir Path fresh) throws Exception {
        directory = fresh;
        openssl = new OpenSsl(directory);
        openssl.run("req -x509 -newkey rsa:2048 -nodes -keyout rsa.key -out rsa.crt -days 9 -subj /CN=rsa");
        openssl.run("ecparam -name secp384r1 -genkey -out ec.old");
        openssl.run("pkcs8 -topk8 -nocrypt -in ec.old -out ec.key");
        openssl.run("req -x509 -new -key ec.key -out ec.crt -days 9 -subj /CN=ec");
        openssl.run("genpkey -algorithm ed25519 -out ed.key");
        openssl.run("req -x509 -new -key ed.key -out ed.crt -days 9 -subj /CN=ed");
    }

    @ParameterizedTest
    @CsvSource({
        "rsa, pkcs8 -topk8 -nocrypt",
        "rsa, rsa -traditional",
        "rsa, rsa -traditional -aes128 -passout pass:pässword",
        "rsa, rsa -traditional -aes256 -passout pass:pässword",
        "rsa, rsa -traditional -des3 -passout pass:pässword",
        "rsa, pkcs8 -topk8 -passout pass:pässword",
        "rsa, pkcs8 -topk8 -v2 aes-128-cbc -v2prf hmacWithSHA1 -passout pass:pässword",
        "rsa, pkcs8 -topk8 -v2 aes-192-cbc -v2prf hmacWithSHA512 -passout pass:pässword",
        "rsa, pkcs8 -topk8 -v2 des3 -passout pass:pässword",
        "rsa, pkcs8 -topk8 -v1 PBE-SHA1-3DES -passout pass:password",
        "ec, pkcs8 -topk8 -nocrypt",
        "ec, ec",
        "ec, ec -aes256 -passout pass:pässword",
        "ec, pkcs8 -topk8 -passout pass:pässword",
        "ed, pkcs8 -topk8 -passout pass:pässword"
    })
    void readsKeysThatOpensslWrites(String name, String form) throws Exception {
        openssl.run(form + " -in " + name + ".key -out form.key");
        Path file = directory.resolve("both.pem");
        Files.writeString(file, read(name + ".crt") + read("form.key"));

        List<Identity> identities = source("", file, Secret.of(form.endsWith(":password") ? "password" : "pässword"))
                .identities();

        assertThat(identities).singleElement().satisfies(identity -> {
            assertThat(Identity.subject(identity.certificate())).isEqualTo("CN=" + name);
            assertThat(Identity.isKeyPair(identity.key(), identity.certificate().getPublicKey()))
                    .isTrue();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"JKS", "PKCS12"})
    void readsStoresOfTheJdkWhateverTypeIsNamed(String form) throws Exception {
        Path file = directory.resolve("store." + form);
        Identity written = pem("rsa").get(0);
        KeyStore store = KeyStore.getInstance(form);
        store.load(null, null);
        char[] password = ASCII.reveal().toCharArray();
        store.setKeyEntry("key", written.key(), password, written.chain().toArray(Certificate[]::new));
        store.setCertificateEntry("other", pem("ec").get(0).certificate());
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, password);
        }

        for (String type : List.of("", "JKS", "PKCS12", "PEM")) {
            assertThat(source(type, file, ASCII).identities()).containsExactly(written);
            assertThat(source(type, file, ASCII).trustedCertificates()).hasSize(2);
        }
        assertThatThrownBy(() -> source("", file, Secret.of("wrong")).identities())
                .isInstanceOf(UnusableKeysException.class)
                .hasMessageContaining("ssl.keystore.password is incorrect")
                .hasMessageContaining(file.toString());
    }

    @Test
    void readsWhatOpensslPacksForOthers() throws Exception {
        openssl.run("pkcs12 -export -inkey ec.key -in ec.crt -out ec.p12 -passout pass:secret");

        List<Identity> identities =
                source("", directory.resolve("ec.p12"), Secret.of("secret")).identities();

        assertThat(identities).isEqualTo(pem("ec"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-legacy", "-nomac", "-certpbe NONE", "-certpbe NONE -nomac"})
    void readsStoresWithAnEmptyPassword(String form) throws Exception {
        openssl.run(("pkcs12 -export -inkey ec.key -in ec.crt -out empty.p12 -passout pass: " + form).strip());

        KeySource source = source("", directory.resolve("empty.p12"), Secret.NONE);

        assertThat(source.identities()).isEqualTo(pem("ec"));
        assertThat(source.trustedCertificates()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-certpbe NONE"})
    void saysThatAStoreWantsAPassword(String form) throws Exception {
        openssl.run(("pkcs12 -export -inkey ec.key -in ec.crt -out shut.p12 -passout pass:secret " + form).strip());

        assertThatThrownBy(() ->
                        source("", directory.resolve("shut.p12"), Secret.NONE).identities())
                .isInstanceOf(UnusableKeysException.class)
                .hasMessageMatching("(?s).*ssl\\.key(store)?\\.password.*");
    }

    @Test
    void readsTextsThatWerePastedOrSavedInUtf16() throws Exception {
        String pasted = read("rsa.key").replace("\n", "\\n");
        String joined = read("rsa.crt").replace('\n', ' ');
        Path file = directory.resolve("windows.pem");
        Files.write(
                file, (read("rsa.crt") + read("rsa.key")).replace("\n", "\r\n").getBytes(UTF_16));

        List<Identity> inline = new KeySource(
                        "ssl.keystore", "PEM", "", Secret.NONE, Secret.NONE, Secret.of(pasted), joined)
                .identities();

        assertThat(inline).isEqualTo(pem("rsa"));
        assertThat(source("", file, Secret.NONE).identities()).isEqualTo(pem("rsa"));
    }

    @Test
    void putsTheCertificateOfTheKeyFirstAndLeavesOutOthers() throws Exception {
        openssl.run("req -new -key ec.key -out leaf.csr -subj /CN=leaf");
        openssl.run("x509 -req -in leaf.csr -CA rsa.crt -CAkey rsa.key -days 9 -out leaf.crt");
        Path file = directory.resolve("chain.pem");
        Files.writeString(file, read("ed.crt") + read("rsa.crt") + read("leaf.crt") + read("ec.key"));

        List<Identity> identities = source("PEM", file, Secret.NONE).identities();

        assertThat(identities.get(0).chain()).extracting(Identity::subject).containsExactly("CN=leaf", "CN=rsa");
    }

    @Test
    void saysWhatIsWrongWithKeys() throws Exception {
        Files.writeString(directory.resolve("strangers.pem"), read("rsa.crt") + read("ec.key"));
        Files.writeString(directory.resolve("alone.pem"), read("ec.key"));
        Files.writeString(
                directory.resolve("cut.pem"), read("rsa.crt") + read("rsa.key").substring(0, 300));
        Files.writeString(directory.resolve("text.pem"), "hello");
        openssl.run("pkcs8 -topk8 -in rsa.key -out locked.key -passout pass:secret");
        Files.writeString(directory.resolve("locked.pem"), read("rsa.crt") + read("locked.key"));

        assertRefused("strangers.pem", Secret.NONE, "does not match the certificate of CN=rsa");
        assertRefused("alone.pem", Secret.NONE, "without its certificate");
        assertRefused("cut.pem", Secret.NONE, "is truncated");
        assertRefused("text.pem", Secret.NONE, "not in PEM format");
        assertRefused("rsa.crt", Secret.NONE, "contains no private key");
        assertRefused("locked.pem", Secret.NONE, "Set ssl.key.password");
        assertRefused("locked.pem", Secret.of("wrong"), "the password is incorrect");
        assertRefused("missing.pem", Secret.NONE, "does not exist");
    }

    @Test
    void readsTheDirectoryOfATlsSecretAsKeystoreButNotAsTruststore() throws Exception {
        Path secret = Files.createDirectory(directory.resolve("secret"));
        assertRefused("secret", Secret.NONE, "tls.crt in the directory");
        Files.writeString(secret.resolve("tls.crt"), read("rsa.crt"));
        assertRefused("secret", Secret.NONE, "tls.key in the directory");
        Files.writeString(secret.resolve("tls.key"), read("ec.key"));
        assertRefused("secret", Secret.NONE, "does not match the certificate of CN=rsa");

        Files.writeString(secret.resolve("tls.key"), read("rsa.key"));

        KeySource source = source("JKS", secret, Secret.NONE);
        assertThat(source.identities().get(0).chain())
                .extracting(Identity::subject)
                .containsExactly("CN=rsa");
        assertThatThrownBy(source::trustedCertificates).isInstanceOf(UnusableKeysException.class);
    }

    @Test
    void showsNoSecrets() throws Exception {
        KeySource source = new KeySource(
                "ssl.keystore", "PEM", "", Secret.of("marked"), Secret.of("marked"), Secret.of("marked"), "");
        Identity identity = pem("rsa").get(0);

        assertThat(source + " " + Secret.of("marked") + identity).doesNotContain("marked", "PRIVATE", "RSA");
    }

    private static void assertRefused(String file, Secret password, String reason) {
        assertThatThrownBy(
                        () -> source("PEM", directory.resolve(file), password).identities())
                .isInstanceOf(UnusableKeysException.class)
                .hasMessageContaining(reason)
                .hasMessageContaining(file);
    }

    private static List<Identity> pem(String name) throws Exception {
        return PemText.of(name, read(name + ".crt") + read(name + ".key")).identities(Secret.NONE);
    }

    private static KeySource source(String type, Path file, Secret password) {
        return new KeySource("ssl.keystore", type, file.toString(), password, Secret.NONE, Secret.NONE, "");
    }

    private static String read(String name) throws Exception {
        return Files.readString(directory.resolve(name), UTF_8);
    }
}
