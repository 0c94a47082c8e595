package io.millrace.feature.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.testkit.Await;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe.Answer;
import io.millrace.testkit.RequiresFeature;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Runs the queue commands and resource files against a broker with ACLs. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@RequiresFeature("resources")
class QueueCommandTest {
    private Path dir;
    private HttpNode node;

    private record Run(int exitCode, String out, String err) {}

    @BeforeAll
    void start(@TempDir Path temp) throws IOException {
        dir = temp;
        Files.writeString(dir.resolve("secret"), "hunter2\n");
        Path resources = Files.writeString(dir.resolve("start.yaml"), """
                users:
                  - {name: root, password: {file: secret}}
                  - {name: ann, password: {file: secret}}
                queues:
                  - {name: startup, attempts: 3}
                acls:
                  - {principal: ann, allow: all, group: "ann-*"}
                  - {principal: ann, allow: all, topic: ann-own}
                  - {principal: ann, allow: describe, topic: "ann-*"}
                """);
        node = HttpNode.start(
                dir.resolve("data"),
                "apply",
                resources.toString(),
                "http.login",
                "true",
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users",
                "User:root",
                "share.coordinator.state.topic.num.partitions",
                "1");
    }

    @AfterAll
    void stop() {
        node.close();
    }

    private Run runAs(String user, String line) {
        CapturedConsole console = new CapturedConsole("");
        int exitCode = console.runner()
                .run((line + " --http http://" + user + ":hunter2@"
                                + node.http().uri().getAuthority())
                        .split(" "));
        return new Run(exitCode, console.out(), console.err());
    }

    private Run run(String line) {
        return runAs("root", line);
    }

    private String succeed(String line) {
        Run run = run(line);
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out() + run.err();
    }

    private Answer send(String method, String path, String body) {
        String login = Base64.getEncoder().encodeToString("root:hunter2".getBytes(StandardCharsets.UTF_8));
        return node.http().send(method, path, "application/json", body, "Authorization", "Basic " + login);
    }

    private JsonObject call(String method, String path, String body) {
        Answer answer = send(method, path, body);
        assertThat(answer.status()).as(answer.body()).isBetween(200, 201);
        return answer.json();
    }

    private boolean exists(String topic) {
        return send("GET", "/admin/topics/" + topic, "").status() == 200;
    }

    private JsonObject policy(String queue) {
        return new JsonObject(succeed("queue describe " + queue + " --json")).getJsonObject("policy");
    }

    private void failOneJob(String topic, String queue) {
        failOneJob(topic, queue, "{\"to\":\"nobody\"}");
    }

    private void failOneJob(String topic, String queue, String value) {
        call("POST", "/api/v1/topics/" + topic + "/records", value);
        String path = "/api/v1/topics/" + topic + "/queues/" + queue;
        String receipt = call("POST", path + "/receive", "")
                .getJsonArray("records")
                .getJsonObject(0)
                .getString("receipt");
        call("POST", path + "/reject", "{\"receipts\":[\"" + receipt + "\"],\"reason\":\"no address\"}");
        Await.until("the job is listed", () -> succeed("queue failed " + queue).contains("no address"));
    }

    private String apply(String content, String options) throws IOException {
        return succeed("apply -f " + Files.writeString(dir.resolve("r.yaml"), content) + " " + options);
    }

    @Test
    void printsTheNumbersOfAFailedJobWithoutRounding() {
        String numbers = "[19.90,1234567890123456.789,12345678901234567890123,1E+400,";
        succeed("queue create amounts");

        failOneJob("amounts", "amounts", numbers + "1e99999999999]");

        assertThat(succeed("queue failed amounts")).contains(numbers);
        assertThat(succeed("queue failed amounts --json")).contains(numbers);
    }

    @Test
    void createsASafeQueueOnce() {
        succeed("queue create emails --attempts 4 --backoff 2min");

        assertThat(succeed("queue create emails --attempts 4 --backoff 2min")).contains("Nothing was changed");
        assertThat(policy("emails").getMap())
                .containsEntry("attempts", 4)
                .containsEntry("backoff_ms", 120_000)
                .containsEntry("max_backoff_ms", 1_920_000)
                .containsEntry("read_committed", true)
                .containsEntry("keeps_failed_jobs", true);
        assertThat(call("GET", "/admin/topics/emails", "")
                        .getJsonObject("overrides")
                        .getMap())
                .containsEntry("retention.hold.groups", "emails")
                .containsEntry("retention.hold.max.bytes", "9223372036854775807")
                .containsEntry("message.timestamp.type", "LogAppendTime");
        assertThat(call("GET", "/admin/groups/emails", "").getJsonArray("members"))
                .isEmpty();
    }

    @Test
    void changesAnExistingQueueOnlyAfterConfirmation() {
        succeed("queue create changed --attempts 4 --backoff 1s");

        assertThat(run("queue create changed --attempts 7").exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(policy("changed").getMap()).containsEntry("attempts", 4);
        succeed("queue create changed --attempts 7 --yes");
        assertThat(policy("changed").getMap()).containsEntry("attempts", 7).containsEntry("backoff_ms", 1_000);
    }

    @Test
    void createsNothingIfAnyPartIsImpossible() {
        call("POST", "/admin/topics", "{\"topic_name\":\"input\"}");
        call("POST", "/admin/groups/never-3/reset", "{\"to\":\"earliest\",\"topic\":\"input\"}");

        assertThat(run("queue create never-1 --attempts 99").err()).contains("attempts must be at most 10");
        assertThat(run("queue create never-2 --replication-factor 3").exitCode())
                .isEqualTo(ExitCode.FAILED);
        assertThat(run("queue create never-3").err()).contains("not a share group");
        assertThat(runAs("ann", "queue create ann-never").err()).contains("CREATE");
        assertThat(succeed("queue create never-4 --dry-run")).contains("Create topic never-4");
        assertThat(succeed("export")).doesNotContain("never");
    }

    @Test
    void completesAnInterruptedCreation() {
        succeed("queue create half");
        call("DELETE", "/admin/groups/half", "");

        assertThat(succeed("queue list")).contains("half");
        assertThat(succeed("queue create half")).contains("Created queue half");
        call("GET", "/admin/groups/half", "");
    }

    @Test
    void neitherChangesNorDeletesAnExistingTopic() {
        call("POST", "/admin/topics", "{\"topic_name\":\"older\"}");

        assertThat(succeed("queue create older")).contains("exists and is not changed");
        assertThat(succeed("queue delete older --yes")).contains("Keep topic older");
        assertThat(call("GET", "/admin/topics/older", "").getJsonObject("overrides"))
                .isEmpty();
        assertThat(run("queue describe older").err()).contains("does not exist");
    }

    @Test
    void keepsATopicThatAnotherGroupReads() {
        succeed("queue create shared");
        call("POST", "/admin/groups/auditors/reset", "{\"to\":\"earliest\",\"topic\":\"shared\"}");

        assertThat(succeed("queue delete shared --yes")).contains("Keep topic shared", "auditors");
        assertThat(call("GET", "/admin/topics/shared", "")
                        .getJsonObject("overrides")
                        .getMap())
                .doesNotContainKey("retention.hold.groups");
    }

    @Test
    void recreatedQueueHasNoOldJobsOrConfigs() {
        assertThat(runAs("ann", "queue create ann-own --attempts 2").exitCode()).isZero();
        failOneJob("ann-own", "ann-own");
        assertThat(runAs("ann", "queue delete ann-own").exitCode()).isEqualTo(ExitCode.FAILED);

        Run deletion = runAs("ann", "queue delete ann-own --yes");
        succeed("queue create ann-own");

        assertThat(deletion.exitCode()).as(deletion.err()).isZero();
        assertThat(succeed("queue failed ann-own")).contains("no failed jobs");
        assertThat(policy("ann-own").getMap()).containsEntry("attempts", 5);
        assertThat(call("GET", "/api/v1/topics/ann-own/queues/ann-own", "").getMap())
                .containsEntry("failed", 0)
                .containsEntry("waiting", 0);
    }

    @Test
    void deletesExactlyWhatItsPlanLists() {
        succeed("queue create planned");
        failOneJob("planned", "planned");
        JsonObject plan = call("DELETE", "/admin/queues/planned?dry_run=true", "");
        assertThat(List.of("planned", "dlq.queue.planned")).allMatch(this::exists);

        JsonObject outcome = call("DELETE", "/admin/queues/planned", "");

        assertThat(outcome).isEqualTo(plan.put("dry_run", false));
        assertThat(outcome.getJsonArray("deleted_topics")).containsExactly("planned", "dlq.queue.planned");
        assertThat(succeed("export")).doesNotContain("planned");
        assertThat(send("GET", "/admin/groups/planned", "").status()).isEqualTo(404);
    }

    @Test
    void planOfADeletionCountsTheUnfinishedJobs() {
        succeed("queue create backlog");
        assertThat(succeed("queue delete backlog --dry-run")).doesNotContain("unfinished");

        call("POST", "/api/v1/topics/backlog/batch", "{\"records\":[{\"value\":\"a\"},{\"value\":\"b\"}]}");

        assertThat(succeed("queue delete backlog --dry-run")).contains("2 unfinished jobs in topic backlog");
    }

    @Test
    void deletesNothingWithoutEveryPermission() {
        succeed("queue create ann-foreign");

        assertThat(runAs("ann", "queue delete ann-foreign --yes").err()).contains("DELETE");
        call("GET", "/admin/groups/ann-foreign", "");
        assertThat(runAs("ann", "queue list").out()).contains("ann-foreign").doesNotContain("startup");
    }

    @Test
    void managesAQueueOfTheApplicationApi() {
        call("POST", "/admin/topics", "{\"topic_name\":\"letters\"}");
        failOneJob("letters", "mailers");

        assertThat(succeed("queue list")).containsPattern("mailers +letters +0 +0 +0 +0 +1");
        assertThat(succeed("queue redrive mailers --all --dry-run")).contains("1 failed job");
        assertThat(run("queue redrive mailers 0:5").exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(succeed("queue redrive mailers --all --yes --json")).contains("\"redriven\":1");
        assertThat(run("queue delete mailers --yes").err()).contains("Stop its workers");
    }

    @Test
    void listsAndRedrivesAFailedJobByTheIdThatItsWorkerShows() {
        succeed("queue create named");
        call("POST", "/api/v1/topics/named/records", "{\"to\":\"ann\"}");
        String path = "/api/v1/topics/named/queues/named";
        String receipt = call("POST", path + "/receive", "")
                .getJsonArray("records")
                .getJsonObject(0)
                .getString("receipt");
        assertThat(send("POST", path + "/accept", "{\"receipts\":[\"" + receipt + "\"]}")
                        .status())
                .isBetween(200, 204);
        failOneJob("named", "named");
        assertThat(succeed("queue failed named")).startsWith("named-0-1 ");
        assertThat(succeed("queue redrive named 0:0 --dry-run")).contains("1 failed job");
        String topicId = call("GET", path + "/failed", "")
                .getJsonArray("records")
                .getJsonObject(0)
                .getString("topic_id");
        assertThat(succeed("queue redrive named --dry-run named-0-1." + topicId.substring(0, 8)))
                .contains("1 failed job");

        Run redrive = run("queue redrive named named-0-0 named-0-1");

        assertThat(redrive.out()).contains("Redrove 1 job");
        assertThat(redrive.err()).contains("named-0-0 is not a failed job").doesNotContain("named-0-1");
        assertThat(call("POST", path + "/receive", "")
                        .getJsonArray("records")
                        .getJsonObject(0)
                        .getLong("offset"))
                .isEqualTo(1);
    }

    @Test
    void jobsAreLagBeforeTheFirstWorkerStarts() {
        succeed("queue create unattended");

        call("POST", "/api/v1/topics/unattended/batch", "{\"records\":[{\"value\":\"a\"},{\"value\":\"b\"}]}");

        Await.until(
                "the jobs count as lag",
                () -> call("GET", "/admin/groups/unattended/watch", "").getLong("lag") == 2);
        assertThat(call("GET", "/admin/groups/unattended/watch", "").getString("health_message"))
                .doesNotContain("no lag");
    }

    @Test
    void listsTheJobsThatAreRemovedBeforeTheFirstWorkerStarts() throws IOException {
        succeed("queue create trimmed");
        apply("queues: [{name: trimmed-from-file}]", "--yes");

        for (String queue : List.of("trimmed", "trimmed-from-file")) {
            call("POST", "/api/v1/topics/" + queue + "/batch", "{\"records\":[{\"value\":\"a\"},{\"value\":\"b\"}]}");
            succeed("topic trim " + queue + " --before 1 --yes");

            assertThat(succeed("queue failed " + queue)).startsWith(queue + "-0-0  expired");
            assertThat(call("GET", "/api/v1/topics/" + queue + "/queues/" + queue, "")
                            .getMap())
                    .containsEntry("waiting", 1)
                    .containsEntry("failed", 1);
        }
    }

    @Test
    void countsALargeBacklogOfDelayedJobsWithoutAWorker() {
        succeed("queue create renewals");
        String batch = IntStream.range(0, 10_000)
                .mapToObj(job -> "{\"value\":\"a\",\"headers\":{\"deliver-after\":\"" + (7_200 + job) + "s\"}}")
                .collect(Collectors.joining(",", "{\"records\":[", "]}"));
        for (int sent = 0; sent < 5; sent++) {
            call("POST", "/api/v1/topics/renewals/batch", batch);
        }

        call("GET", "/api/v1/topics/renewals/queues/renewals", "");

        Await.until(
                "all delays are known",
                () -> call("GET", "/admin/groups/renewals/shares", "").encode().contains("\"in_backoff\":50000"));
        assertThat(call("GET", "/api/v1/topics/renewals/queues/renewals", "").getMap())
                .containsEntry("waiting", 0)
                .containsEntry("delayed", 50_000);
    }

    @Test
    void countsADelayedJobBeforeTheFirstWorkerStarts() {
        succeed("queue create reminders");

        call(
                "POST",
                "/api/v1/topics/reminders/batch",
                "{\"records\":[{\"value\":\"a\",\"headers\":{\"deliver-after\":\"1h\"}}]}");

        assertThat(call("GET", "/api/v1/topics/reminders/queues/reminders", "").getMap())
                .containsEntry("waiting", 0)
                .containsEntry("delayed", 1);
    }

    @Test
    void creationReportsWhichEarlierJobsReturn() {
        succeed("queue create returning");
        failOneJob("returning", "returning");
        call("DELETE", "/admin/topics/returning", "");
        assertThat(succeed("queue create returning")).doesNotContain("listed again");

        succeed("queue create undeleted");
        succeed("queue delete undeleted --yes");
        succeed("topic restore undeleted --yes");
        assertThat(succeed("queue create undeleted --yes")).contains("Each of its records is a job");
    }

    @Test
    void exportsWhatAFileDeclares() throws IOException {
        apply("""
                topics: {tuned: {partitions: 2, configs: {retention.ms: 1d}}}
                queues: {declared: {attempts: 4, backoff: 10s}, tuned: {}}
                configs: {groups: {tuned: {share.ordering: key}}}
                """, "--yes");
        succeed("queue create typed --attempts 4 --backoff 10s");

        String export = succeed("export")
                .lines()
                .filter(line -> !line.startsWith("Passwords"))
                .collect(Collectors.joining("\n"));

        assertThat(policy("declared")).isEqualTo(policy("typed"));
        assertThat(policy("startup").getMap()).containsEntry("attempts", 3);
        assertThat(export)
                .contains(
                        "- name: declared\n    attempts: 4\n    backoff: 10s\n",
                        "retention.hold.groups: tuned",
                        "share.ordering: key");
        assertThat(apply(export, "--prune --dry-run")).contains("No changes");
    }

    @Test
    void aFileWithOneAttemptIsRejectedInItsOwnTerms() throws IOException {
        Run run =
                run("apply --dry-run -f " + Files.writeString(dir.resolve("r.yaml"), "queues: {once: {attempts: 1}}"));

        assertThat(run.exitCode()).isNotZero();
        assertThat(run.out() + run.err())
                .contains("attempts must be at least 2")
                .doesNotContain("delivery.count");
    }

    @Test
    void prunesOnlyUnlistedQueues() throws IOException {
        succeed("queue create listed");
        succeed("queue create unlisted");
        failOneJob("listed", "listed");

        String plan = apply("{topics: [], queues: {listed: {}}, configs: {groups: {}}}", "--prune --dry-run");

        assertThat(plan)
                .contains("delete queue unlisted")
                .doesNotContain(" listed", "dlq.queue.listed", "delete topic unlisted");
        assertThat(exists("unlisted")).isTrue();
    }
}
