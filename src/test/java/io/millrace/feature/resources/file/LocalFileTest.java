package io.millrace.feature.resources.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.millrace.common.Secret;
import io.millrace.feature.resources.file.Declaration.Topic;
import io.millrace.feature.resources.yaml.InvalidFileException;
import io.millrace.feature.resources.yaml.PlainScalars;
import io.millrace.feature.resources.yaml.YamlNode;
import io.millrace.feature.resources.yaml.YamlReader;
import io.millrace.testkit.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class LocalFileTest {
    private final Path dir;

    LocalFileTest(@TempDir Path dir) {
        this.dir = dir;
    }

    private Declaration read(byte[] content) throws IOException {
        return LocalFile.read(Files.write(dir.resolve("r.yaml"), content), Map.of("EMPTY", ""))
                .declaration();
    }

    private Declaration read(String content) throws IOException {
        return read(content.getBytes(UTF_8));
    }

    static Stream<Arguments> invalidFiles() {
        return Stream.of(
                arguments("topics:\n- name: a\n  name: b", 3, "Duplicate key 'name'"),
                arguments("topics:\n- name: a\n- name: a", 3, "already declared on line 2"),
                arguments("topic: []", 1, "Did you mean topics?"),
                arguments("topics:\n- name: a\n  replication-factor: 3", 3, "replicationFactor"),
                arguments("topics:\n- name: a\n  configs:\n    retention.mss: 1", 4, "retention.ms?"),
                arguments("topics:\n- name: a\n  configs:\n    retention.ms: soon", 4, "soon"),
                arguments("topics:\n- name: a\n  partitions: [1]", 3, "is a list"),
                arguments("topics:\n- name: a\n  partitions: 010", 3, "leading zeros"),
                arguments("topics:\n\t- name: a", 2, "tab"),
                arguments("topics:\n\u00a0\u00a0- name: a", 2, "no-break space"),
                arguments("topics:\n- name: a\n\u00a0 partitions: 1", 3, "no-break space"),
                arguments("topics:\n-\u00a0name: a", 2, "no-break space"),
                arguments("topics: []\n\u00a0\nusers: []", 2, "no-break space"),
                arguments("topics:\n\u3000a: {}", 2, "U+3000"),
                arguments("users:\n- name:\u00a0hunter2", 2, "no-break space"),
                arguments("users:\n- name: a\u00a0\n", 2, "no-break space"),
                arguments("topics:\n- name: no", 2, "a boolean"),
                arguments("topics:\n- name: 1e3", 2, "a number"),
                arguments("topics:\n  010: {}", 2, "a number"),
                arguments("topics:\n- name: __consumer_offsets", 2, "internal"),
                arguments("topics: []\n---\nusers: []", 3, "second YAML document"),
                arguments("topics: &a [*a]", 1, "anchor"),
                arguments("topics: " + "[".repeat(100), 1, "nested"),
                arguments("configs:\n  broker:\n    log.dirs: /tmp", 3, "dynamically"),
                arguments("users:\n- name: a\n  password: hunter2", 3, "{env: NAME}"),
                arguments("users:\n- {name: a, password:hunter2}", 2, "Unknown key"),
                arguments("users:\n- name: a\n  password: {env: UNSET}", 3, "UNSET is not set"),
                arguments("users:\n- name: a\n  password: {env: EMPTY}", 3, "is empty"),
                arguments("users:\n- name: a\n  password: {file: nowhere}", 3, "nowhere"),
                arguments("acls:\n- principal: a\n  allow: read\n  topic: *\n", 4, "quotes"),
                arguments("acls:\n- principal: a\n  allow: write\n  group: g", 3, "not an operation"),
                arguments("quotas:\n- user: a\n  producer_byte_rate: fast", 3, "must be a number"));
    }

    @ParameterizedTest
    @MethodSource("invalidFiles")
    void namesTheLineAndTheCauseButNoSecret(String content, int line, String cause) {
        InvalidFileException invalid = catchThrowableOfType(InvalidFileException.class, () -> read(content));

        assertThat(invalid.messages("r.yaml"))
                .singleElement()
                .asString()
                .startsWith("r.yaml:" + line + ": ")
                .contains(cause)
                .doesNotContain("hunter2");
    }

    @Test
    void rejectsAnAliasBomb() {
        StringBuilder bomb = new StringBuilder("a0: &a0 [x, x]\n");
        for (int level = 1; level < 60; level++) {
            bomb.append("a%s: &a%s [*a%s, *a%s]\n".formatted(level, level, level - 1, level - 1));
        }

        InvalidFileException invalid = catchThrowableOfType(InvalidFileException.class, () -> read(bomb.toString()));

        assertThat(invalid).hasMessageContaining("aliases expanded");
    }

    @Test
    void readsAFileAndASecretAsWindowsSavesThem() throws IOException {
        Files.writeString(dir.resolve("secret"), "\uFEFFpass word\r\n");

        Declaration file = read("\uFEFFusers:  \r\n- name: ann\r\n  password: {file: secret}\r\n".getBytes(UTF_16LE));

        assertThat(file.users().orElseThrow().get(0).password()).contains(Secret.of("pass word"));
    }

    @Test
    void rejectsACodePageWithItsLine() {
        byte[] file = "users:\n- name: j\u00f6rg\n".getBytes(ISO_8859_1);

        assertThat(catchThrowableOfType(InvalidFileException.class, () -> read(file)))
                .hasMessageContaining("2 is not valid UTF-8");
    }

    @Test
    void mergesAnchorsAndConvertsUnits() throws IOException {
        Declaration file = read("""
                topics:
                  a: &base {partitions: 2, configs: {retention.ms: 1d, segment.ms: 6.048e+08}}
                  "no": {<<: *base, partitions: 3}
                """);

        Topic topic = file.topics().orElseThrow().get(1);
        assertThat(topic.name()).isEqualTo("no");
        assertThat(topic.partitions()).contains(3);
        assertThat(topic.configs()).isEqualTo(Map.of("retention.ms", "86400000", "segment.ms", "604800000"));
    }

    @Test
    void readsSurrogatePairsThatCrossTheParsersBuffer() {
        for (String prefix : new String[] {"", "a"}) {
            String text = prefix + "\uD83D\uDE00".repeat(2_000);

            assertThat(YamlReader.read(PlainScalars.quote(text))).isEqualTo(new YamlNode.Scalar(1, text, false));
        }
    }

    @Test
    void readsEveryQuotedNameBackUnchanged() throws IOException {
        int[] alphabet = "01e.-_:*#'\"\\ \t\nnoy~&!{[,\u00a0\u00e9\uD83D\uDE00"
                .codePoints()
                .toArray();
        Random random = Seeds.random("quotedNames", 0);
        Set<String> names = new LinkedHashSet<>();
        while (names.size() < 1_000) {
            int[] name = random.ints(1 + random.nextInt(4), 0, alphabet.length)
                    .map(index -> alphabet[index])
                    .toArray();
            names.add(new String(name, 0, name.length));
        }

        Declaration file = read(names.stream()
                .map(name -> "    " + PlainScalars.quote(name) + ": {}\n")
                .collect(Collectors.joining("", "configs:\n  groups:\n", "")));

        assertThat(file.groups().orElseThrow().keySet()).containsExactlyElementsOf(names);
    }
}
