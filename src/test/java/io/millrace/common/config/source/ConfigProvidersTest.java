package io.millrace.common.config.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.config.ConfigSources;
import io.millrace.common.config.PortConfig;
import io.millrace.security.login.JaasModule;
import io.millrace.security.login.JaasUsers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigProvidersTest {
    private final Path dir;
    private final ConfigSources sources = new ConfigSources();

    ConfigProvidersTest(@TempDir Path dir) throws IOException {
        this.dir = dir;
        Path secrets = Files.createDirectory(dir.resolve("secrets"));
        Files.writeString(secrets.resolve("all.properties"), "\uFEFFkey=from file\r\n");
        Files.writeString(secrets.resolve("key"), "from directory\r\n");
        Files.createSymbolicLink(secrets.resolve("link"), Files.writeString(dir.resolve("outside"), "key=hunter2"));
        sources.environment(Map.of(
                "APP_KEY",
                "a$1\\b",
                "APP_LOOP",
                "${e:APP_KEY}",
                "OTHER",
                "hunter2",
                "MILLRACE_CONFIG_PROVIDERS",
                "e, f,d,vault"));
        Map.of("e", "EnvVar", "f", "File", "d", "Directory", "vault", "Vault")
                .forEach((name, type) -> sources.set(
                        "config.providers." + name + ".class",
                        "org.apache.kafka.common.config.provider." + type + "ConfigProvider"));
        sources.set("config.providers.e.param.allowlist.pattern=APP_.*")
                .set("config.providers.f.param.allowed.paths=" + secrets);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            <${e:APP_KEY}>${e:APP_KEY}          | <a$1\\b>a$1\\b
            ${f:DIR/secrets/all.properties:key} | from file
            ${d:DIR/secrets:key}                | from directory
            pa${ss}word                         | pa${ss}word
            """)
    void resolvesPlaceholders(String value, String secret) throws Exception {
        sources.set("ssl.key.password", value.replace("DIR", dir.toString()));

        assertThat(new PortConfig(sources.load(), "").secret("ssl.key.password").reveal())
                .isEqualTo(secret);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ${e:APP_NONE}                        | APP_NONE is not set
            ${e:OTHER}                           | allowlist.pattern
            ${e:APP_NONE:-hunter2}               | default value
            ${e:APP_LOOP}                        | unresolved
            ${APP_KEY}                           | unresolved
            ${env:APP_KEY}                       | does not list
            ${vault:a:b}                         | vault.class
            ${f:DIR/secrets/all.properties:none} | no key none
            ${f:DIR/secrets/../outside:key}      | allowed.paths
            ${f:DIR/secrets/link:key}            | allowed.paths
            ${d:DIR/secrets:../outside}          | not the name of a file
            ${d:DIR/secrets:none}                | does not exist
            """)
    void neverUsesAnUnresolvedPlaceholder(String value, String cause) {
        sources.set("ssl.key.password", value.replace("DIR", dir.toString()));

        assertThatThrownBy(sources::load)
                .hasMessageContainingAll("ssl.key.password", cause)
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void rejectsAPlaceholderAsThePasswordInAJaasFile() {
        assertThatThrownBy(() ->
                        JaasUsers.of(new JaasModule("PlainLoginModule", Map.of("user_admin", "${admin.password}"))))
                .hasMessageContaining("user_admin");
    }
}
