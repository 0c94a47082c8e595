package io.millrace.feature.mirror.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.millrace.common.config.BrokerConfig;
import io.millrace.feature.mirror.runtime.MirrorSourceException;
import io.millrace.metadata.mirror.MirrorLink;
import io.millrace.metadata.mirror.NameFilter;
import io.millrace.security.plugin.SaslPlugins;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Provider;
import java.security.Security;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.security.auth.Subject;
import javax.security.auth.callback.CallbackHandler;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.security.authenticator.SaslClientCallbackHandler;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The classes that a link may use. The plugin is a jar with copies of the nested classes. */
class LinkPluginsTest {
    private static final String JAAS = "sasl.jaas.config";
    private static final String HANDLER = "sasl.client.callback.handler.class";
    private static final Map<String, String> OF_PLUGIN =
            Map.of(JAAS, TinyModule.class.getName() + " required;", HANDLER, TinyHandler.class.getName());

    private final Path dir;

    /** Stands for a library of which Millrace has another version. */
    public static final class Library {
        private Library() {}

        public static String origin() {
            return String.valueOf(Library.class.getClassLoader().getName());
        }
    }

    public static final class TinyModule extends PlainLoginModule {
        @Override
        public void initialize(Subject subject, CallbackHandler handler, Map<String, ?> state, Map<String, ?> options) {
            if (!Library.origin().equals("sasl-plugins")) {
                throw new IllegalStateException("the plugin received the host's library");
            }
        }
    }

    public static final class LdapModule extends PlainLoginModule {}

    public static final class TinyHandler extends SaslClientCallbackHandler {}

    public static final class TinyProvider extends Provider {
        private static final long serialVersionUID = 1L;

        public TinyProvider() {
            super("Tiny", "1", "");
            put("SaslClientFactory.TINY", "tiny.Factory");
        }
    }

    LinkPluginsTest(@TempDir Path dir) {
        this.dir = dir;
    }

    private Path jar(Class<?>... classes) throws IOException {
        Path jar = dir.resolve("tiny.jar");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (Class<?> type : classes) {
                String name = type.getName().replace('.', '/') + ".class";
                zip.putNextEntry(new ZipEntry(name));
                try (InputStream bytes = type.getResourceAsStream("/" + name)) {
                    bytes.transferTo(zip);
                }
                if (type == TinyProvider.class) {
                    zip.putNextEntry(new ZipEntry("META-INF/services/java.security.Provider"));
                    zip.write(type.getName().getBytes(StandardCharsets.UTF_8));
                }
            }
        }
        return jar;
    }

    private SourceSettings settings(Map<String, String> configs) {
        Map<String, String> source = new HashMap<>(configs);
        Map.of("bootstrap.servers", "127.0.0.1:9", "security.protocol", "SASL_SSL", "sasl.mechanism", "PLAIN")
                .forEach(source::putIfAbsent);
        return new SourceSettings(
                new MirrorLink("east", source, NameFilter.ALL, NameFilter.ALL, 0),
                Optional.of(dir),
                SaslPlugins.load(
                        BrokerConfig.defaults()
                                .with(SaslPlugins.KEY, dir.toString())
                                .saslPluginDirectory(),
                        SaslPlugins.KEY));
    }

    /** Runs the login module without opening a connection, and returns the client's config. */
    private AdminClientConfig logIn(Map<String, String> configs) {
        return settings(configs).withClientConfig(properties -> {
            AdminClientConfig config = new AdminClientConfig(properties);
            ClientUtils.createChannelBuilder(config, Time.SYSTEM, new LogContext())
                    .close();
            return config;
        });
    }

    @Test
    void runsAPluginWithItsOwnLibraries() throws IOException {
        jar(TinyModule.class, TinyHandler.class, TinyProvider.class, Library.class);
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try {
            AdminClientConfig config = logIn(OF_PLUGIN);

            assertThat(config.getClass(HANDLER).getClassLoader().getName()).isEqualTo("sasl-plugins");
            assertThat(Security.getProviders("SaslClientFactory.TINY")).hasSize(1);
            assertThat(Thread.currentThread().getContextClassLoader()).isSameAs(before);
        } finally {
            Security.removeProvider("Tiny");
        }
    }

    @Test
    void namesAMissingDependency() throws IOException {
        jar(TinyModule.class, TinyHandler.class);

        assertThatThrownBy(() -> logIn(OF_PLUGIN)).hasMessageContainingAll(Library.class.getName(), dir.toString());
    }

    @Test
    void namesACorruptJar() throws IOException {
        Path jar = jar(TinyModule.class, TinyHandler.class, Library.class);
        byte[] whole = Files.readAllBytes(jar);
        byte[] flipped = whole.clone();
        flipped[200] ^= 1;

        for (byte[] corrupt : List.of(new byte[0], Arrays.copyOf(whole, whole.length / 2), flipped)) {
            Files.write(jar, corrupt);

            assertThatThrownBy(() -> logIn(Map.of(JAAS, "a.Module required;")))
                    .hasMessageContaining(jar + " is not a readable jar");
        }
    }

    @Test
    void rejectsOtherClassesAndPrograms() throws IOException {
        jar(Library.class);

        List.of(
                        Map.of(JAAS, "com.sun.security.auth.module.JndiLoginModule required;"),
                        Map.of(JAAS, "com.sun.security.auth.module.KeyStoreLoginModule required;"),
                        Map.of(JAAS, "com.sun.security.auth.module.LdapLoginModule required;"),
                        Map.of(JAAS, LdapModule.class.getName() + " required;"),
                        Map.of(JAAS, "a.Module required;"),
                        Map.of(HANDLER, Library.class.getName()),
                        Map.of("sasl.login.class", "java.lang.Thread"),
                        Map.of("ssl.engine.factory.class", PlainLoginModule.class.getName()))
                .forEach(configs -> assertThatThrownBy(() -> settings(configs).read())
                        .isInstanceOf(ConfigException.class)
                        .hasMessageContaining(configs.keySet().iterator().next()));
    }

    @Test
    void neverPassesOnAProgram() {
        String kinit = "sasl.kerberos.kinit.cmd";
        String module = "com.sun.security.auth.module.Krb5LoginModule required ";

        assertThat(settings(Map.of(kinit, "/bin/true", JAAS, module + "useKeyTab=true;"))
                        .read())
                .doesNotContainKey(kinit);
        assertThatThrownBy(() -> settings(Map.of(kinit, "/bin/true", JAAS, module + "useTicketCache=true;"))
                        .read())
                .hasMessageContaining(kinit);
    }

    @Test
    void allowsClassesOnTheClassPath() {
        assertThat(settings(OF_PLUGIN).read()).containsAllEntriesOf(OF_PLUGIN);
    }

    @Test
    void ignoresALoginThatTheProtocolDoesNotUse() {
        assertThat(settings(Map.of("security.protocol", "SSL", JAAS, "garbage")).read())
                .doesNotContainKey(JAAS);
    }

    @Test
    void reportsAMissingTruststoreAndAnUnknownMechanismAsInvalidConfigs() {
        Map<String, String> noTruststore = Map.of("security.protocol", "SSL", "ssl.truststore.location", dir + "/none");
        MirrorSourceException failure =
                SourceErrors.toException("kafka:9092", catchThrowable(() -> logIn(noTruststore)));
        AdminClientConfig unknown =
                new AdminClientConfig(settings(Map.of("sasl.mechanism", "NOPE")).read());

        assertThat(failure.isInvalidConfig()).isTrue();
        assertThat(failure).hasMessageContainingAll("ssl.truststore.location", "none does not exist");
        assertThatThrownBy(() -> SourceLogin.requireMechanism(unknown))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("NOPE");
    }

    @Test
    void dropsClassesThatALinkDoesNotNeed() {
        Map<String, String> configs = Map.of(
                "interceptor.classes", "a.B",
                "partition.assignment.strategy", "a.B",
                "security.providers", "a.B",
                "value.deserializer", "a.B");

        assertThat(settings(configs).read()).doesNotContainValue("a.B");
        assertThat(settings(Map.of(HANDLER, "a.B")).ofLink()).doesNotContainValue("a.B");
    }

    @Test
    void allowsKafkasSecurityClassesAndTheOperatorsFile() throws IOException {
        Files.writeString(dir.resolve("east.properties"), "sasl.kerberos.kinit.cmd=/opt/kinit");
        Map<String, String> configs = Map.of(
                JAAS,
                "com.sun.security.auth.module.Krb5LoginModule required;",
                "sasl.login.callback.handler.class",
                "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler");

        assertThat(settings(configs).read()).containsAllEntriesOf(configs).containsValue("/opt/kinit");
    }
}
