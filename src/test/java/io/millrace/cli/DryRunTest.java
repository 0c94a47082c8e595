package io.millrace.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.RequiresFeature;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs each change as a dry run, which must leave everything as it is, and then for real, without a terminal. */
@RequiresFeature({"backup", "queues", "resources", "schemas", "testing"})
class DryRunTest {
    private Path files;
    private HttpNode node;

    @BeforeEach
    void start(@TempDir Path dir) throws IOException {
        files = Files.createDirectory(dir.resolve("files"));
        Files.writeString(files.resolve("string.avsc"), "\"string\"");
        Files.writeString(files.resolve("int.avsc"), "\"int\"");
        node = HttpNode.startTestBroker(
                dir.resolve("data"),
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users",
                "User:ANONYMOUS");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void aDryRunShowsThePlanAndChangesNothing() throws IOException {
        for (String step : """
                topic create t -p 2 -c retention.bytes=10GB $kafka | Set retention.bytes=10737418240
                topic alter t -p 3 -c retention.ms=2w $kafka | from 2 to 3
                config set --topic t retention.ms=3w $kafka | retention.ms=1814400000
                config set --all-brokers log.retention.ms=4w $kafka | log.retention.ms=2419200000
                bench produce t -n 30 $kafka | topic t
                group reset-offsets g --topic t --to 1d --yes $kafka | committed
                topic trim t --before end --yes $http | 30 records
                group delete g --yes $kafka | 3 committed offsets
                user create ann $kafka | Create user ann
                acl grant ann read topic t $kafka | Add ACL
                acl revoke ann read topic t $kafka | Remove ACL
                role grant ops ann bob $kafka | Grant role ops
                role revoke ops ann $kafka | Revoke role ops
                role delete ops --yes $kafka | 1 member
                quota set --user ann producer_byte_rate=1MB $kafka | producer_byte_rate
                quota delete --user ann $kafka | producer_byte_rate
                user delete ann $kafka | Delete user ann
                schema register s $dir/string.avsc $http | next version
                schema delete s --yes $http | 1 version
                queue create q $http | q
                queue delete q --yes $http | q
                testing inject delay --api Heartbeat --delay 1s $http | Inject
                testing clear-faults $http | 1 fault
                topic delete t --purge --yes $kafka --http $address | permanently deleted
                backup $dir/backup $http | Create a backup
                restore --from $dir/backup --data $dir/restored --yes | backup
                debug bundle -o $dir/bundle.zip $http | 1 broker
                cluster ca $dir/ca.pem | new CA
                cluster init localhost --dir $dir/one | new secrets
                profile create p -b localhost:1 | Create profile
                profile delete p | Delete profile""".lines().toList()) {
            String[] parts = step.split(" \\| ", -1);
            List<String> before = state();

            String text = run(0, parts[0] + " --dry-run").out();
            String json = run(0, parts[0] + " --dry-run --json").out();

            assertThat(text).as(step).contains(parts[1]);
            assertThat(new JsonObject(json)).as(step).isNotEmpty();
            assertThat(state()).as(step).isEqualTo(before);
            String done = run(0, parts[0] + " --json").out();
            assertThat(new JsonObject(done).getBoolean("dry_run", false))
                    .as(step)
                    .isFalse();
            assertThat(state()).as(step).isNotEqualTo(before);
        }
    }

    @Test
    void aDryRunFailsIfTheChangeWould() {
        run(0, "topic create safe -c deletion.protection.enable=true $kafka");
        run(0, "schema register s $dir/string.avsc $http");

        for (String line : List.of(
                "topic create safe $kafka",
                "topic create t -r 3 $kafka",
                "topic create t -c retention.bytes=10XB $kafka",
                "topic alter safe -c retention.ms=1h $kafka",
                "topic delete safe $kafka --http $address",
                "topic trim safe --before end $http",
                "config set --all-brokers log.retention.ms=soon $kafka",
                "partition reassign safe --replicas 9 $kafka",
                "broker remove 1 $kafka --http $address",
                "quota set --user ann unknown_rate=1 $kafka",
                "acl revoke ann read topic safe $kafka",
                "schema register s $dir/int.avsc $http",
                "profile delete missing")) {
            CapturedConsole console = new CapturedConsole("");

            assertThat(run(console, line + " --dry-run")).as(line).isNotZero();
            assertThat(console.out()).as(line).isEmpty();
        }
    }

    @Test
    void aDryRunOfStartWritesNothing() {
        assertThat(run(0, "start --listen 127.0.0.1 --data $dir/new --dry-run").out())
                .contains("Start broker");
        run(0, "dev-cluster --data $dir/new --dry-run");

        assertThat(files.resolve("new")).doesNotExist();
    }

    private List<String> state() throws IOException {
        List<String> state = new ArrayList<>();
        for (String line : List.of(
                "export $http", "group list $kafka", "queue list $http", "testing faults $http", "schema list $http")) {
            state.add(run(0, line).out());
        }
        new JsonObject(run(0, "topic list --long --json $kafka").out())
                .getJsonArray("topics").stream()
                        .map(JsonObject.class::cast)
                        .forEach(topic -> state.add(topic.getString("name") + " " + topic.getValue("records")));
        try (Stream<Path> all = Files.walk(files)) {
            all.map(Path::toString).sorted().forEach(state::add);
        }
        return state;
    }

    private CapturedConsole run(int exitCode, String line) {
        CapturedConsole console = new CapturedConsole("");
        assertThat(run(console, line)).as(() -> line + ": " + console.err()).isEqualTo(exitCode);
        return console;
    }

    private int run(CapturedConsole console, String line) {
        return console.runner()
                .withProfiles(
                        Map.of("MILLRACE_PROFILE_DIR", files.resolve("profiles").toString()))
                .run(line.replace("$kafka", "-b " + node.bootstrap())
                        .replace("$http", "--http $address")
                        .replace("$address", node.http().uri().toString())
                        .replace("$dir", files.toString())
                        .split(" "));
    }
}
