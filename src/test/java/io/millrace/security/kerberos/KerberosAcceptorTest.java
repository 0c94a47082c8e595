package io.millrace.security.kerberos;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.Secret;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.PortConfig;
import io.millrace.security.login.JaasFile;
import io.millrace.security.login.JaasModule;
import io.millrace.security.login.LoginStep;
import io.millrace.testkit.Seeds;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Properties;
import java.util.Random;
import javax.security.auth.kerberos.KerberosKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A listener's Kerberos config and keytab, without a KDC. */
class KerberosAcceptorTest {
    private static final String PREFIX = "listener.name.secure.";
    private static final String PRINCIPAL = "kafka/host@A.COM";
    private static final int AES256 = 18;

    private final Path dir;
    private final Path keytab;

    KerberosAcceptorTest(@TempDir Path dir) throws IOException {
        this.dir = dir;
        this.keytab = Files.write(dir.resolve("kafka.keytab"), keytab(300));
    }

    /** A deleted entry, and then one key. */
    private static byte[] keytab(int version) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream entry = new DataOutputStream(bytes);
        entry.writeShort(2);
        for (String part : List.of("A.COM", "kafka", "host")) {
            entry.writeUTF(part);
        }
        entry.writeLong(0);
        entry.writeByte(version);
        entry.writeShort(AES256);
        entry.writeUTF("k".repeat(32));
        entry.writeInt(version);
        return ByteBuffer.allocate(14 + bytes.size())
                .putShort((short) 0x0502)
                .putInt(-4)
                .putInt(0)
                .putInt(bytes.size())
                .put(bytes.toByteArray())
                .array();
    }

    private static String module(Object keytab, String principal) {
        return "%s required useKeyTab=true keyTab=\"%s\" principal=\"%s\";"
                .formatted(JaasModule.KERBEROS, keytab, principal);
    }

    private static Optional<KerberosAcceptor> acceptor(String jaas, String rules) {
        BrokerConfig config = BrokerConfig.defaults()
                .with(PREFIX + "gssapi.sasl.jaas.config", jaas)
                .with(PrincipalToLocalRules.KEY, rules);
        return KerberosAcceptor.of(new PortConfig(config, PREFIX), "SECURE", JaasFile.NONE);
    }

    private JaasFile file(String text, Charset charset) throws IOException {
        Properties system = new Properties();
        system.put(
                JaasFile.PROPERTY,
                Files.writeString(dir.resolve("jaas.conf"), text, charset).toString());
        system.put("keys", dir.toString());
        return JaasFile.of(system);
    }

    @Test
    void findsThePrincipalWithOrWithoutItsRealm() {
        for (String principal : List.of(PRINCIPAL, "kafka/host", "*")) {
            assertThat(acceptor(module(keytab, principal), "DEFAULT")).isPresent();
        }
    }

    @Test
    void namesTheCauseOfAnUnusableConfig() throws IOException {
        Path text = Files.writeString(dir.resolve("text.keytab"), "BQIAAAB=");
        Map.of(
                        module(dir.resolve("none"), PRINCIPAL),
                        "none does not exist",
                        module(text, PRINCIPAL),
                        "not a keytab",
                        module(keytab, "kafka/other@A.COM"),
                        "only for " + PRINCIPAL,
                        module(keytab, ""),
                        "principal is missing",
                        module(keytab, PRINCIPAL).replace(";", ""),
                        "the final ';'",
                        "x.PlainLoginModule required;",
                        "not supported for GSSAPI")
                .forEach((jaas, cause) -> assertThatThrownBy(() -> acceptor(jaas, "DEFAULT"))
                        .hasMessageContainingAll(PREFIX + "gssapi.sasl.jaas.config", cause));
        assertThatThrownBy(() -> acceptor(module(keytab, PRINCIPAL), "RULE:[1:$1] DEFAULT"))
                .hasMessageContainingAll(PrincipalToLocalRules.KEY, "RULE:[1:$1] DEFAULT");
    }

    @Test
    void rejectsAKeytabThatIsTruncatedAtAnyByte() throws IOException {
        byte[] whole = keytab(300);
        assertThat(Keytab.parse(whole))
                .extracting(KerberosKey::getVersionNumber)
                .containsExactly(300);

        for (int length = 0; length < whole.length; length++) {
            Files.write(keytab, Arrays.copyOf(whole, length));

            assertThatThrownBy(() -> acceptor(module(keytab, PRINCIPAL), "DEFAULT"))
                    .hasMessageContaining("Cannot use the keytab " + keytab);
        }
    }

    @Test
    void readsAStaticFileAsEditorsSaveIt() throws IOException {
        String text = String.join(
                "\r\n",
                "/* for all\r\n listeners */ KafkaServer {",
                "\t" + module("/other.keytab", PRINCIPAL) + " // a comment ",
                "\tx.PlainLoginModule required user_ann=\"a//b\" user_bob='c d';",
                "};",
                "secure.KafkaServer { " + module("${keys}/kafka.keytab", PRINCIPAL) + " };");
        PortConfig port = new PortConfig(BrokerConfig.defaults(), PREFIX);

        for (JaasFile file : List.of(file(text, UTF_8), file("\uFEFF" + text, UTF_8), file(text, UTF_16))) {
            assertThat(KerberosAcceptor.of(port, "SECURE", file)).isPresent();
            assertThatThrownBy(() -> KerberosAcceptor.of(port, "OTHER", file)).hasMessageContaining("/other.keytab");
            assertThat(file.plainUsers("OTHER")).isEqualTo(Map.of("ann", Secret.of("a//b"), "bob", Secret.of("c d")));
        }
    }

    @Test
    void namesTheLineOfAnErrorInAStaticFileButNotItsText() {
        assertThatThrownBy(() -> file("KafkaServer {\n x.PlainLoginModule required user_a=my marked;\n};", UTF_8))
                .hasMessageContainingAll("jaas.conf", "line 2")
                .hasMessageNotContaining("marked");
    }

    @Test
    void rejectsMessagesThatAreNotTickets() {
        KerberosAcceptor acceptor =
                acceptor(module(keytab, PRINCIPAL), "DEFAULT").orElseThrow();
        Random random = Seeds.random("GSSAPI messages", 1);
        byte[] header = HexFormat.of().parseHex("603e06092a864886f7120102020100");
        for (int i = 0; i < 300; i++) {
            byte[] message = new byte[i % 2 == 0 ? 64 : random.nextInt(64)];
            random.nextBytes(message);
            System.arraycopy(header, 0, message, 0, Math.min(message.length, header.length));

            LoginStep step = acceptor.newExchange().evaluateResponse(new String(message, ISO_8859_1));

            assertThat(step).isInstanceOf(LoginStep.Failure.class);
        }
    }

    @Test
    void explainsWhyTheKeysDoNotFitATicket() throws IOException {
        ServiceKeys keys = new ServiceKeys(Keytab.parse(keytab(3)));

        assertThat(keys.mismatch(new TicketHeader(PRINCIPAL, AES256, OptionalInt.of(2))))
                .contains("run kinit");
        assertThat(keys.mismatch(new TicketHeader(PRINCIPAL, AES256, OptionalInt.of(3))))
                .contains("differs");
        assertThat(keys.mismatch(new TicketHeader(PRINCIPAL, 17, OptionalInt.empty())))
                .contains("encryption type 17");
    }
}
