package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.MarkdownPage;
import io.millrace.testkit.RequiresFeature;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the manual tells people to type over HTTP works as it stands; needs curl. */
@Tag("programs")
class HttpWalkIT {
    /** Commands that need programs of their own; what they do is done by the test. */
    private static final Pattern OTHERS = Pattern.compile("(?m)^(millrace|kafka-[a-z-]+[.]sh) ");

    private static String commands(String page) throws IOException {
        return MarkdownPage.read(Path.of(page)).examples().stream()
                .map(MarkdownPage.Example::commands)
                .filter(block -> !OTHERS.matcher(block).find())
                .collect(Collectors.joining());
    }

    /** Types commands at a node; returns what they printed. */
    private static String type(String commands, HttpNode node, Path home) throws Exception {
        Path script = home.resolve("walk.sh");
        Files.writeString(
                script,
                "set -euo pipefail\ncurl() { command curl -sS --fail-with-body \"$@\"; echo; }\n"
                        + commands.replace("localhost:8080", node.http().uri().getAuthority()));
        try (ChildProcess walk = ChildProcess.start("the walk", List.of("bash", script.toString()), home, Map.of())) {
            int exitCode = walk.awaitExit(Await.PATIENCE);
            assertThat(exitCode).as(walk.story()).isZero();
            return walk.stdout();
        }
    }

    @Test
    @RequiresFeature("search")
    void theWalkOfTheManualWorks(@TempDir Path home) throws Exception {
        String commands = commands("docs/guides/http.md");
        assertThat(commands).contains("/search").contains("/consumers/");
        try (HttpNode node = HttpNode.start(home.resolve("data"))) {
            assertThat(type(commands, node, home)).contains("{\"n\":1}").contains("{\"n\":4}");
        }
    }

    @Test
    @RequiresFeature("queues")
    void theWalkThroughQueuesWorks(@TempDir Path home) throws Exception {
        String commands = commands("docs/reference/queues.md");
        assertThat(commands).contains("/acknowledgements").contains("/redrive").contains("/admin/groups/billing/");
        try (HttpNode node = HttpNode.start(home.resolve("data"))) {
            try (Admin admin = Clients.admin(node.bootstrap())) {
                for (String group : List.of("workers", "billing")) {
                    List<AlterConfigOp> settings = List.of(
                            set("share.auto.offset.reset", "earliest"),
                            set("errors.deadletterqueue.topic.name", "dlq.workers"));
                    admin.incrementalAlterConfigs(
                                    Map.of(new ConfigResource(ConfigResource.Type.GROUP, group), settings))
                            .all()
                            .get();
                }
                admin.createTopics(List.of(new NewTopic("dlq.workers", 1, (short) 1)
                                .configs(Map.of("errors.deadletterqueue.group.enable", "true"))))
                        .all()
                        .get();
            }
            assertThat(type(commands, node, home))
                    .contains("{\"n\":4}")
                    .contains("\"lock_ms\":30000")
                    .contains("\"in_place\"")
                    .contains("\"records\":1,\"missing\":[]");
        }
    }

    private static AlterConfigOp set(String key, String value) {
        return new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
    }
}
