package io.millrace.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cli.acl.AclConversions;
import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.common.SystemClock;
import io.millrace.security.access.RoleMember;
import io.millrace.server.CommandWiring;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.RequiresFeature;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBinding;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What people type wrongly, against a node: nothing happens, and they hear what to do. */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("slow")
class MistakesOnTheCommandLineTest {
    private HttpNode node;
    private CapturedConsole console = new CapturedConsole("");

    @BeforeAll
    void start(@TempDir Path dir) throws Exception {
        node = HttpNode.start(
                dir,
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users",
                "User:ANONYMOUS");
        assertThat(run("topic", "create", "Orders")).as(console.err()).isEqualTo(ExitCode.OK);
        assertThat(run("user", "create", "ann")).as(console.err()).isEqualTo(ExitCode.OK);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()))) {
            admin.alterConsumerGroupOffsets(
                            "billing", Map.of(new TopicPartition("Orders", 0), new OffsetAndMetadata(0)))
                    .all()
                    .get();
        }
    }

    @AfterAll
    void stop() {
        node.close();
    }

    private int run(String... words) {
        return runWith(List.of("--bootstrap-server", node.bootstrap()), words);
    }

    private int runWith(List<String> address, String... words) {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(address);
        console = new CapturedConsole("");
        return CommandWiring.runner(
                        console.console(),
                        request -> {
                            throw new AssertionError("no node is to be started");
                        },
                        SystemClock.INSTANCE)
                .run(all.toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "user,create,ann ",
                "role,grant,analyst ,ann",
                "role,grant,analyst,ann, bob",
                "role,grant,analyst,group: ops",
                "acl,grant, ann,read,topic,orders",
                "acl,grant,ann,read,topic,orders\u00a0",
                "quota,set,--user,ann ,producer_byte_rate=1000",
            })
    void givesNothingToANameWithABlankThatNobodySees(String words) {
        int exitCode = run(words.split(","));

        assertThat(exitCode).isEqualTo(ExitCode.USAGE);
        assertThat(console.err()).contains("leading or trailing whitespace");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            topic describe orders             | Topic orders does not exist at 127.0.0.1:
            topic describe orders             | Did you mean 'Orders'?
            topic delete Order --yes          | Did you mean 'Orders'?
            topic describe 7 Orders           | Run 'millrace topic list'
            topic list Orders                 | Unexpected argument 'Orders'. This command accepts only options.
            topic list --http 127.0.0.1:8080  | --bootstrap-server host:port
            topic alter Orders retention.ms=1 | Expected arguments: topic.
            group describe billings           | Group billings does not exist at 127.0.0.1:
            group describe Billing            | Did you mean 'billing'?
            group reset-offsets BILLING --to earliest | Did you mean 'billing'?
            user delete Ann                   | User Ann does not exist. Did you mean 'ann'?
            user password bob                 | User bob does not exist. Run 'millrace user list'
            acl grant ann topic read Orders   | example: ann read topic orders
            acl grant ann write group billing | write does not apply to a group. Valid operations: read,
            acl nonsense                      | Available commands: grant
            """)
    void saysWhatIsWrongAndWhatToDo(String words, String sentence) {
        int exitCode = run(words.split(" "));

        assertThat(exitCode).isNotEqualTo(ExitCode.OK);
        assertThat(console.err()).contains(sentence);
    }

    @ParameterizedTest
    @RequiresFeature("queues")
    @CsvSource(delimiter = '|', textBlock = """
            dead-letter list                  | HTTP port. Use --http host:port.
            """)
    void explainsMistakesInDlqCommands(String words, String sentence) {
        saysWhatIsWrongAndWhatToDo(words, sentence);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            group history nope          | Group nope does not exist. Run 'millrace group list'
            topic list                  | Kafka port. Use --bootstrap-server host:port.
            """)
    void saysTheSameOverHttp(String words, String sentence) {
        int exitCode = runWith(List.of("--http", node.http().uri().getAuthority()), words.split(" "));

        assertThat(exitCode).isNotEqualTo(ExitCode.OK);
        assertThat(console.err()).contains(sentence);
    }

    @ParameterizedTest
    @RequiresFeature("queues")
    @CsvSource(delimiter = '|', textBlock = """
            dead-letter show orders     | Topic 'orders' does not exist.
            """)
    void explainsMistakesInDlqCommandsOverHttp(String words, String sentence) {
        saysTheSameOverHttp(words, sentence);
    }

    @Test
    void saysWhenThereIsNothingToList() {
        assertThat(run("acl", "list", "Ann")).isEqualTo(ExitCode.OK);
        assertThat(console.err()).contains("No ACLs found for User:Ann.");
    }

    @Test
    void saysThatANumberBehindANameIsATopic() {
        assertThat(run("topic", "create", "letters", "3")).isEqualTo(ExitCode.OK);
        assertThat(console.err()).contains("--partitions 3", "'millrace topic delete 3'");
    }

    /** Kafka's tools take such names, and older versions did. */
    @Test
    void takesAwayWhatANameWithABlankHas() throws Exception {
        HttpProbe http = node.http();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()))) {
            AclBinding member = AclConversions.of(new RoleMember("keeper ", "User: ann").toAcl());
            admin.createAcls(List.of(member)).all().get();
        }
        assertThat(http.send(
                                "PATCH",
                                "/admin/roles/keeper%20",
                                "application/json",
                                "{\"add\":[\"bob\"]}",
                                "Accept",
                                "*/*")
                        .body())
                .contains("'keeper ' has leading or trailing whitespace");

        assertThat(run("role", "revoke", "keeper ", " ann")).as(console.err()).isEqualTo(ExitCode.OK);
        assertThat(http.get("/admin/roles").body()).doesNotContain("keeper");
        assertThat(http.post("/admin/roles", "{\"name\":\"keeper\",\"members\":[\"ann \"]}")
                        .body())
                .contains("'ann ' has leading or trailing whitespace");
    }
}
