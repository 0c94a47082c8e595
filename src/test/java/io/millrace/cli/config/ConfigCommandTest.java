package io.millrace.cli.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.testkit.HttpNode;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigCommandTest {
    private static CapturedConsole run(int exitCode, String arguments) {
        CapturedConsole console = new CapturedConsole("");
        assertThat(console.runner().run(("config " + arguments).split(" ")))
                .as(console::err)
                .isEqualTo(exitCode);
        return console;
    }

    @Test
    void checksAFileAndShowsSourcesButNoSecrets(@TempDir Path dir) throws IOException {
        Path file = Files.writeString(
                dir.resolve("a.properties"), "broker.id=4\nnum.partitions=2\nssl.key.password=hunter2");

        CapturedConsole valid = run(0, "check " + file + " --set num.partitions=3");
        CapturedConsole invalid =
                run(2, "check --json --set node.id=x --set ssl.client.auht=required --set listeners=SSL://");

        assertThat(valid.out())
                .containsPattern("node.id +4 +file .*, as broker.id")
                .containsPattern("num.partitions +3 +--set")
                .doesNotContain("hunter2");
        assertThat(valid.err()).contains("auto.create.topics.enable=false (Kafka: true)");
        assertThat(new JsonObject(invalid.out()).getJsonArray("errors")).hasSize(3);
    }

    @Test
    void warnsOnceAboutMinutes() {
        assertThat(run(0, "check --set log.retention.ms=6M").err()).containsOnlyOnce("6 minutes");
    }

    @Test
    void changesAndShowsDynamicConfigs(@TempDir Path dir) throws IOException {
        try (HttpNode node = HttpNode.start(dir)) {
            String at = " -b " + node.bootstrap();
            assertThat(new CapturedConsole("").runner().run(("topic create t" + at).split(" ")))
                    .isZero();

            assertThat(run(1, "set --all-brokers log.retention.ms=6M" + at).err())
                    .contains("6 minutes", "Nothing was changed");
            run(1, "set --topic t retention.ms=1h" + at);
            run(0, "set --all-brokers log.retention.ms=2w" + at);
            run(0, "check --topic t --set retention.ms=3w" + at);
            assertThat(run(0, "check --topic t --set retention.ms=6M" + at).err())
                    .containsOnlyOnce("6 minutes");
            assertThat(run(0, "set --topic t masked.fields=value.crad" + at).err())
                    .contains("could not be checked");
            run(2, "check --topic t --set retention.ms=soon" + at);

            assertThat(run(0, "get --topic t retention.ms" + at).out())
                    .contains("1209600000", "cluster-wide config, as log.retention.ms");
            assertThat(run(0, "set --topic t retention.bytes=10Gi -y --json" + at)
                            .out())
                    .startsWith("{")
                    .contains("10737418240", "dynamic topic config");
            assertThat(run(0, "set --group g consumer.session.timeout.ms=50s" + at)
                            .out())
                    .contains("50000", "dynamic group config");
            assertThat(run(0, "set --group g --delete consumer.session.timeout.ms" + at)
                            .out())
                    .containsPattern("45000 +default");
            assertThat(run(0, "get" + at).out()).containsPattern("log.dirs .* static broker config");
            assertThat(run(2, "get --topic t retention.mss" + at).err()).contains("Did you mean retention.ms?");
            assertThat(run(1, "get --broker 9" + at).err()).contains("not running");
        }
    }

    @Test
    void aTopicIsCreatedWithASizeThatHasAUnit(@TempDir Path dir) throws IOException {
        try (HttpNode node = HttpNode.start(dir)) {
            String at = " -b " + node.bootstrap();
            CapturedConsole console = new CapturedConsole("");

            int exitCode = console.runner().run(("topic create t -c retention.bytes=10Gi" + at).split(" "));

            assertThat(exitCode).as(console::err).isZero();
            assertThat(run(0, "get --topic t retention.bytes" + at).out()).contains("10737418240");
        }
    }
}
