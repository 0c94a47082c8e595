package io.millrace.feature.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.testkit.Await;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.RequiresFeature;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands against a broker with authentication and ACLs, whose users come from its resource file. */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("slow")
class ApplyTest {
    private static final String USERS = """
            users:
              - {name: root, password: {file: secret}}
              - {name: ops, password: {file: secret}}
              - {name: guest, password: {file: secret}}
            """;

    private Path dir;
    private HttpNode node;

    private record Run(int exitCode, String out, String err) {}

    @BeforeAll
    void start(@TempDir Path temp) throws IOException {
        dir = temp;
        Files.writeString(dir.resolve("secret"), "hunter2\n");
        node = start("first", USERS + """
                topics:
                  - {name: impossible, replicationFactor: 3}
                  - {name: initial-view, configs: {view.of: initial}}
                  - {name: initial, partitions: 2}
                acls:
                  - {principal: ops, allow: all, cluster: true}
                  - {principal: ops, allow: [describe, describe-configs, alter-configs], topic: "initial*"}
                  - {principal: ops, allow: delete, topic: undescribed}
                """);
    }

    private HttpNode start(String name, String resources) throws IOException {
        return HttpNode.start(
                dir.resolve(name),
                "apply",
                Files.writeString(dir.resolve(name + ".yaml"), resources).toString(),
                "audit.to",
                "file",
                "audit.file",
                dir.resolve(name + "-audit.json").toString(),
                "http.login",
                "true",
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users",
                "User:root");
    }

    @AfterAll
    void stop() {
        node.close();
    }

    private static Run run(HttpNode broker, String user, String... arguments) {
        CapturedConsole console = new CapturedConsole("");
        String address = "http://" + user + ":hunter2@" + broker.http().uri().getAuthority();
        int exitCode = console.runner()
                .run(Stream.concat(Stream.of(arguments), Stream.of("--http", address))
                        .toArray(String[]::new));
        return new Run(exitCode, console.out(), console.err());
    }

    private Run apply(String user, String content, String... options) throws IOException {
        Path file = Files.writeString(dir.resolve("r.yaml"), content);
        return run(
                node,
                user,
                Stream.concat(Stream.of("apply", "-f", file.toString()), Stream.of(options))
                        .toArray(String[]::new));
    }

    private String export() {
        Run export = run(node, "root", "export");
        assertThat(export.exitCode()).as(export.err()).isZero();
        return export.out();
    }

    @Test
    void startsDespiteAnImpossibleChange() {
        assertThat(export()).contains("name: initial\n").doesNotContain("impossible", "hunter2");
    }

    @Test
    void replacesAPasswordOnlyIfItDiffers() throws IOException {
        Files.writeString(dir.resolve("other"), "changed");

        assertThat(apply("root", USERS).out()).contains("No changes");
        assertThat(apply("root", "users: {guest: {password: {file: other}}}", "--dry-run")
                        .out())
                .contains("update user guest")
                .doesNotContain("changed");
        assertThat(apply("root", "users: {guest: {password: {file: other}}}").err())
                .contains("will be disconnected", "no confirmation was given");
    }

    @Test
    void aConfirmationDoesNotCoverATopicThatIsCreatedAgain() throws IOException {
        String longer = "topics: {again: {configs: {retention.ms: 2d}}}";
        apply("root", longer);
        Path file = Files.writeString(dir.resolve("shorter.yaml"), longer.replace("2d", "1d"));
        Path original = Files.writeString(dir.resolve("longer.yaml"), longer);
        String login = "Basic " + Base64.getEncoder().encodeToString("root:hunter2".getBytes(StandardCharsets.UTF_8));
        CapturedConsole console = CapturedConsole.confirmingAfter(() -> {
            node.http().send("DELETE", "/admin/topics/again", "", "", "Authorization", login);
            run(node, "root", "apply", "-f", original.toString());
        });

        int exitCode = console.runner()
                .run(
                        "apply",
                        "-f",
                        file.toString(),
                        "--http",
                        "http://root:hunter2@" + node.http().uri().getAuthority());

        assertThat(exitCode).isEqualTo(1);
        assertThat(console.err()).contains("after the plan was shown");
        assertThat(apply("root", longer).out()).contains("No changes");
    }

    @Test
    void shortensRetentionOnlyAfterConfirmation() throws IOException {
        apply("root", "topics: {kept: {configs: {retention.ms: 2d}}}");
        String shorter = "topics: {kept: {configs: {retention.ms: 1d}}}";

        Run unconfirmed = apply("root", shorter);

        assertThat(unconfirmed.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(unconfirmed.out()).contains("will be deleted");
        assertThat(export()).contains("172800000");
        assertThat(apply("root", shorter, "--yes").out()).contains("Applied 1 change");
        assertThat(apply("root", shorter).out()).contains("No changes");
    }

    @Test
    void addsPartitionsToACompactedTopicOnlyAfterConfirmation() throws IOException {
        apply("root", "topics: {keyed: {partitions: 1, configs: {cleanup.policy: compact}}}");
        String grown = "topics: {keyed: {partitions: 2}}";

        Run unconfirmed = apply("root", grown);

        assertThat(unconfirmed.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(unconfirmed.out()).contains("keyed is compacted", "tombstone");
        assertThat(apply("root", grown, "--yes").out()).contains("Applied 1 change");
    }

    @Test
    @RequiresFeature("views")
    void showsTheFilterOfAMaskedViewOnlyToReadersOfItsTopic() throws IOException {
        String view = "topics: {initial-masked: {configs: {view.of: initial, view.mask: key, view.filter: '%s'}}}";
        apply("root", view.formatted("key_text == \"card-1\""));
        String current = view.formatted("key_text == \"card-2\"");

        Run byReader = apply("root", current);
        Run byOther = apply("ops", view.formatted("true"), "--dry-run");

        assertThat(byReader.out()).contains("card-1", "card-2");
        assertThat(byOther.out() + byOther.err()).contains("READ").doesNotContain("card-");
        assertThat(run(node, "ops", "export").out()).contains("***").doesNotContain("card-");
        assertThat(apply("ops", view.formatted("***")).out()).contains("No changes");
        Run rightGuess = apply("ops", current, "--dry-run");
        Run wrongGuess = apply("ops", view.formatted("key_text == \"card-3\""), "--dry-run");
        assertThat(rightGuess.exitCode()).isEqualTo(wrongGuess.exitCode()).isEqualTo(byOther.exitCode());
        assertThat(rightGuess.out() + rightGuess.err()).contains("READ").doesNotContain("No changes");
        Await.untilAsserted(
                "the audit events",
                () -> assertThat(Files.readAllLines(dir.resolve("first-audit.json")))
                        .noneMatch(event -> event.contains("card-"))
                        .filteredOn(event -> event.contains("initial-masked") && event.contains("view.filter set"))
                        .hasSize(2));
    }

    @Test
    void warnsBeforeRemovingTheSegmentSize() throws IOException {
        apply("root", "topics: {segmented: {configs: {segment.bytes: 1GB}}}");

        Run plan = apply("root", "topics: {segmented: {}}", "--prune", "--dry-run");

        assertThat(plan.out()).contains("segment.bytes is removed");
    }

    @Test
    void warnsBeforePruningARetentionHold() throws IOException {
        apply("root", "topics: {held: {configs: {retention.hold.groups: billing}}}");

        Run plan = apply("root", "topics: {held: {}}", "--prune", "--dry-run");

        assertThat(plan.out()).contains("the retention hold changes from billing", "to none");
    }

    @Test
    void showsWhatABrokerDefaultDeletes() throws IOException {
        Run plan = apply("root", "configs: {broker: {log.retention.ms: 1h}}", "--dry-run");

        assertThat(plan.out()).contains("initial", "will be deleted");
    }

    @Test
    void changesNothingIfPartitionsWouldShrink() throws IOException {
        Run run = apply("root", "topics:\n- name: never\n- {name: initial, partitions: 1}");

        assertThat(run.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(run.err()).contains("r.yaml:3:", "cannot be reduced");
        assertThat(export()).doesNotContain("never");
    }

    @Test
    void namesTheMissingPermission() throws IOException {
        Run run = apply("guest", "topics: [{name: forbidden}]\n" + USERS);

        assertThat(run.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(run.err()).contains("User:guest is not authorized", "guest describe topic", "guest alter cluster");
        assertThat(run(node, "guest", "export").err()).contains("not authorized");
    }

    @Test
    void announcesALockout() throws IOException {
        Run run = apply("ops", "users: []\nacls: []", "--prune");

        assertThat(run.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(run.err()).contains("your own user", "locked out of changing", "Nothing was changed");
    }

    @Test
    void prunesOnlyWhatIsNotListed() throws IOException {
        String before = export();
        apply("root", """
                topics: [{name: extra}]
                configs: {groups: {extra: {consumer.session.timeout.ms: 50s}}}
                quotas: [{user: extra, producer_byte_rate: 1MB}]
                acls: [{principal: extra, role: extra}]
                """);
        assertThat(apply("root", before).out()).contains("No changes");

        Run pruned = apply("root", before, "--prune", "--yes");

        assertThat(pruned.out()).contains("1 to update, 3 to delete", "Applied 4 changes");
        assertThat(export()).isEqualTo(before);
    }

    @Test
    @RequiresFeature("views")
    void definesAViewOnlyForAReaderOfItsTopic() throws IOException {
        String created = "topics: {initial-2: {configs: {view.of: initial}}}";
        String changed = "topics: {initial-view: {configs: {view.filter: 'key_text == \"é\"'}}}";

        assertThat(apply("ops", created).err()).contains("READ permission on topic 'initial'");
        assertThat(apply("ops", changed).err()).contains("READ permission on topic 'initial'");
        assertThat(apply("root", changed).out()).contains("Applied 1 change");
        assertThat(export()).contains("view.filter: 'key_text == \"é\"'");
    }

    @Test
    @RequiresFeature("views")
    void rejectsAFilterThatDoesNotCompile() throws IOException {
        Run run = apply("root", """
                topics:
                  - {name: initial-view, configs: {view.filter: "key_text =="}}
                  - {name: broken, configs: {view.of: initial, view.filter: "("}}
                """);

        assertThat(run.err())
                .contains(
                        "r.yaml:2: topic initial-view: Invalid view.filter",
                        "r.yaml:3: topic broken: Invalid view.filter",
                        "Nothing was changed");
    }

    @Test
    @RequiresFeature({"views", "schedules"})
    void prunesViewsAndScheduleTopicsButNotWhatTheyNeed() throws IOException {
        String before = export();
        String dependents = """
                topics:
                  - {name: view, configs: {view.of: base}}
                  - {name: later, configs: {schedule.target: base}}
                """;
        assertThat(apply("root", dependents + "  - name: base").out()).contains("Applied 3 changes");

        assertThat(apply("root", dependents, "--prune", "--dry-run").err())
                .contains("r.yaml:2: topic view: It needs topic base", "r.yaml:3: topic later: It needs topic base");
        assertThat(apply("root", before, "--prune", "--yes").out())
                .contains("view of base", "pending records will never be delivered to base", "Applied 3 changes");
        assertThat(export()).isEqualTo(before);
    }

    @Test
    void doesNotPruneWhatTheCallersExportOmits() throws IOException {
        apply("root", "topics: [{name: undescribed}]");
        Run export = run(node, "ops", "export");

        Run pruned = apply("ops", export.out(), "--prune", "--dry-run");

        assertThat(export.err()).contains("not authorized");
        assertThat(pruned.out()).contains("No changes");
        assertThat(pruned.err()).contains("Not pruning 1 topic");
    }

    @Test
    @RequiresFeature("schemas")
    void recreatesAClusterFromItsExport() throws IOException {
        String file = """
                acls: [{principal: "no", deny: read, group: "a*", patternType: literal, host: 10.0.0.0/8}]
                schemas:
                  - subject: a-value
                    schema: '{"type": "record", "name": "A", "fields": [{"name": "b", "type": "B"}]}'
                    references: [{name: B, subject: b, version: 7}]
                  - subject: b
                    compatibility: full
                    versions:
                      - {version: 3, schema: '"string"'}
                      - {version: 7, schema: '{"type": "record", "name": "B", "fields": []}'}
                """;
        Run first = apply("root", file);
        assertThat(first.exitCode()).as(first.err()).isZero();
        assertThat(apply("root", file).out()).contains("No changes");
        assertThat(apply("root", "schemas: {b: {schema: '\"int\"'}}").err()).contains("r.yaml:1:", "incompatible");
        String export = export();
        assertThat(apply("root", export, "--prune").out()).contains("No changes");

        String withPasswords = export.replaceAll("- name: (root|ops|guest)\n", "$0    password: {file: secret}\n");
        try (HttpNode other = start("second", withPasswords)) {
            assertThat(run(other, "root", "export").out()).isEqualTo(export);
        }
        assertThat(apply("root", "schemas: []", "--prune", "--yes").out()).contains("Applied 2 changes");
    }

    @Test
    @RequiresFeature("schemas")
    void exportsTheSettingsOfTheRegistry() throws IOException {
        String file = USERS + """
                registry:
                  - {compatibility: full, normalize: true, mode: readonly-override}
                  - {subject: future, compatibility: none, mode: readonly, defaultMetadata: '{"properties": {"a": "b"}}'}
                schemas:
                  - {subject: own, compatibility: backward, schema: '"int"'}
                  - subject: inherits
                    compatibility: inherit
                    versions: [{version: 1, schema: '"int"'}, {version: 2, schema: '"string"'}]
                """;

        String export;
        try (HttpNode source = start("source", file)) {
            export = run(source, "root", "export").out();
        }

        assertThat(export)
                .contains(
                        "compatibility: FULL",
                        "normalize",
                        "mode: READONLY_OVERRIDE",
                        "mode: READONLY\n",
                        "defaultMetadata",
                        "compatibility: BACKWARD",
                        "compatibility: INHERIT",
                        "version: 2");
        try (HttpNode copy =
                start("copy", export.replaceAll("- name: (root|ops|guest)\n", "$0    password: {file: secret}\n"))) {
            assertThat(run(copy, "root", "export").out()).isEqualTo(export);
            assertThat(run(copy, "root", "apply", "-f", dir.resolve("copy.yaml").toString())
                            .out())
                    .contains("No changes");
        }
    }

    @Test
    void warnsThatACapitalMIsMinutes() throws IOException {
        assertThat(apply("root", "topics: [{name: brief, configs: {retention.ms: 6M}}]", "--dry-run")
                        .err())
                .contains("Line 1", "6 minutes");
    }
}
