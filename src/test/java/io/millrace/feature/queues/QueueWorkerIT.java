package io.millrace.feature.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.OAuthNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code millrace queue work} as a process. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class QueueWorkerIT {
    /** Nothing listens on this port, so every worker has to fail over. */
    private static final String DOWN = "127.0.0.1:1";

    private Path dir;
    private FatJarNode node;
    private HttpProbe http;

    @BeforeAll
    void start(@TempDir Path temp) throws Exception {
        dir = temp;
        node = new FatJarNode(
                Files.createDirectory(dir.resolve("broker")),
                Map.of(
                        "group.share.min.record.lock.duration.ms",
                        "1000",
                        "share.coordinator.state.topic.num.partitions",
                        "1"));
        node.start();
        http = new HttpProbe(node.http());
    }

    @AfterAll
    void stop() {
        node.close();
    }

    private void create(String queue, byte[] job) {
        assertThat(http.send("PUT", "/admin/queues/" + queue, "application/json", "{\"attempts\":2,\"backoff_ms\":10}")
                        .status())
                .isEqualTo(200);
        assertThat(http.send("POST", "/api/v1/topics/" + queue + "/records", "application/octet-stream", job)
                        .status())
                .isEqualTo(200);
    }

    private ChildProcess work(String queue, String script, String... more) throws IOException {
        return work(List.of(), queue, script, more);
    }

    /** @param launcher the words before the worker's command line */
    private ChildProcess work(List<String> launcher, String queue, String script, String... more) throws IOException {
        Path program = Files.writeString(
                dir.resolve(queue + ".sh"), script.startsWith("#!") ? script : "#!/bin/sh\n" + script);
        assertThat(program.toFile().setExecutable(true)).isTrue();
        List<String> command = ChildProcess.smallJvm(
                "-Xmx128m",
                "-jar",
                FatJarNode.JAR.toString(),
                "queue",
                "work",
                queue,
                "--concurrency",
                "2",
                "--http",
                DOWN + "," + node.http());
        return ChildProcess.start(
                "the worker",
                Stream.of(launcher, command, List.of(more))
                        .flatMap(List::stream)
                        .toList(),
                dir,
                Map.of());
    }

    private JsonObject counts(String queue) {
        return http.get("/api/v1/topics/" + queue + "/queues/" + queue).json();
    }

    private void awaitFile(String name) {
        Await.until("the command has created " + name, () -> Files.exists(dir.resolve(name)));
    }

    @Test
    void passesTheExactBytesAndArguments() throws Exception {
        byte[] job = new byte[500_000];
        new Random(1).nextBytes(job);
        create("exact", job);

        try (ChildProcess worker = work(
                "exact",
                "cat >exact.in; echo \"$JOB_ID $JOB_ATTEMPT $1 $2\"",
                "--",
                "./exact.sh",
                "@exact.sh",
                "$(id)")) {
            Await.until("the job is done", () -> counts("exact").getInteger("done") == 1);

            assertThat(worker.terminate(Await.PATIENCE)).isZero();
            assertThat(dir.resolve("exact.in")).hasBinaryContent(job);
            assertThat(worker.stdout()).containsPattern("exact-0-0\\.[\\w-]{8} 1 @exact.sh \\$\\(id\\)");
        }
    }

    @Test
    void keepsTheExitCodeAndBothEndsOfTheErrorOutputOfACommandThatIgnoresItsInput() throws Exception {
        create("noisy", new byte[500_000]);

        try (ChildProcess worker =
                work("noisy", "seq 30000; seq 30000 >&2; echo no route >&2; exit 3", "--json", "--", "./noisy.sh")) {
            JsonArray failed = Await.until(
                    "the job has failed",
                    Await.PATIENCE,
                    () -> http.get("/api/v1/topics/noisy/queues/noisy/failed")
                            .json()
                            .getJsonArray("records"),
                    jobs -> !jobs.isEmpty());

            assertThat(failed.getJsonObject(0).getString("error"))
                    .startsWith("The command exited with code 3.\n1\n2\n")
                    .endsWith("30000\nno route")
                    .hasSizeLessThan(2_001);
            assertThat(worker.terminate(Await.PATIENCE)).isZero();
            assertThat(worker.stdout().lines().map(line -> new JsonObject(line).getString("outcome")))
                    .containsExactly("released", "released");
        }
    }

    @Test
    void takesNoJobIfTheCommandCannotStart() throws Exception {
        create("broken", new byte[1]);

        try (ChildProcess worker = work("broken", "#!/usr/bin/env no-such-interpreter\n", "--", "./broken.sh")) {
            assertThat(worker.awaitExit(Await.PATIENCE)).isEqualTo(2);

            assertThat(worker.stderr()).contains("no-such-interpreter");
            assertThat(counts("broken").getMap()).containsEntry("waiting", 1).containsEntry("locked", 0);
            assertThat(receive("broken").getInteger("delivery_count")).isEqualTo(1);
        }
    }

    @Test
    void extendsTheLockAndFinishesTheJobAfterSigterm() throws Exception {
        create("slow", new byte[1]);
        http.send(
                "PATCH",
                "/admin/groups/slow/configs",
                "application/json",
                "{\"configs\":{\"share.record.lock.duration.ms\":\"6000\"}}");

        try (ChildProcess worker =
                work("slow", "echo run >>slow.runs; sleep 8", "--stop-timeout", "5min", "--", "./slow.sh")) {
            awaitFile("slow.runs");

            assertThat(worker.terminate(Await.PATIENCE)).isZero();
            assertThat(counts("slow").getMap()).as(worker.story()).containsEntry("done", 1);
            assertThat(dir.resolve("slow.runs")).hasContent("run");
        }
    }

    @Test
    void aJobThatOutlastsTheStopTimeoutCleansUpAndKeepsItsAttempt() throws Exception {
        create("endless", new byte[1]);

        try (ChildProcess worker = work("endless", """
                sh -c 'trap "sleep 0.5; touch endless.cleaned; exit" TERM; sleep 600 & echo $! >pid.tmp; mv pid.tmp endless.pid; wait' &
                trap 'exit 0' TERM
                wait""", "--stop-timeout", "1s", "--", "./endless.sh")) {
            awaitFile("endless.pid");

            assertThat(worker.terminate(Await.PATIENCE)).isZero();
            assertThat(counts("endless").getMap()).containsEntry("locked", 0).containsEntry("done", 0);
            assertThat(dir.resolve("endless.cleaned")).exists();
            awaitEnd("endless.pid");
            assertThat(receive("endless").getInteger("delivery_count")).isEqualTo(1);
        }
    }

    private void awaitEnd(String pidFile) throws IOException {
        long pid = Long.parseLong(Files.readString(dir.resolve(pidFile)).strip());
        Await.until(
                "the command's child has ended",
                () -> ProcessHandle.of(pid)
                        .flatMap(child -> child.info().command())
                        .isEmpty());
    }

    private JsonObject receive(String queue) {
        return http.post("/api/v1/topics/" + queue + "/queues/" + queue + "/receive", "{}")
                .json()
                .getJsonArray("records")
                .getJsonObject(0);
    }

    @Test
    @Tag("linux")
    void theJobsOfAKilledWorkerEnd() throws Exception {
        create("orphan", new byte[1]);

        // The input arrives after the job has been registered.
        try (ChildProcess worker = work(
                "orphan",
                "cat >/dev/null; sleep 600 & echo $! >orphan.tmp; mv orphan.tmp orphan.pid; wait",
                "--",
                "./orphan.sh")) {
            awaitFile("orphan.pid");

            worker.kill();

            awaitEnd("orphan.pid");
        }
    }

    @Test
    @Tag("linux")
    void failsAJobThatExceedsItsTimeoutOrIsKilled() throws Exception {
        create("limit", "slow".getBytes(StandardCharsets.UTF_8));
        http.send("POST", "/api/v1/topics/limit/records", "application/octet-stream", new byte[] {'k'});

        try (ChildProcess worker = work(
                "limit",
                "trap 'exit 0' TERM; echo warning >&2; [ $(cat) = slow ] || kill -9 $$; sleep 600 & wait",
                "--timeout",
                "1s",
                "--",
                "./limit.sh")) {
            Await.until("both jobs have failed", () -> counts("limit").getInteger("failed") == 2);

            assertThat(http.get("/api/v1/topics/limit/queues/limit/failed")
                            .json()
                            .encode())
                    .as(worker.story())
                    .contains("exceeded the --timeout", "signal 9 (SIGKILL).\\nwarning");
            assertThat(counts("limit").getInteger("done")).isZero();
        }
    }

    @Test
    @Tag("linux")
    void passesTextIntactWithoutALocaleAndUsesTheAddressesOfAProfile() throws Exception {
        http.send("PUT", "/admin/queues/text", "application/json", "{}");
        http.post(
                "/api/v1/topics/text/batch",
                "{\"records\":[{\"key\":\"Åse\",\"value\":1,\"headers\":{\"ü\":\"東京\"}}]}");
        Files.writeString(dir.resolve("both.properties"), "http.address=http://" + DOWN + "," + node.http());
        // The shell writes the bytes, because this JVM may have no locale either.
        String launcher = "word=$(printf 'Gr\\303\\274\\303\\237e'); cp text.sh $word.sh;"
                + " WORD=$word LC_ALL=C MILLRACE_PROFILE_DIR=. exec \"$@\" ./$word.sh $word";

        try (ChildProcess worker = work(
                List.of("sh", "-c", launcher, "sh"),
                "text",
                "echo \"$1 $WORD $JOB_KEY $JOB_HEADERS\" >text.out",
                "--profile",
                "both",
                "--")) {
            Await.until(
                    "the job is done", () -> !worker.isAlive() || counts("text").getInteger("done") == 1);

            assertThat(dir.resolve("text.out"))
                    .as(worker.story())
                    .content(StandardCharsets.UTF_8)
                    .isEqualTo("Grüße Grüße Åse {\"ü\":\"東京\"}\n");
        }
    }

    @Test
    @Tag("linux")
    void stopsAndCompletesNoJobIfItsOutputCannotBeWritten() throws Exception {
        create("full", new byte[1]);

        try (ChildProcess worker =
                work(List.of("sh", "-c", "exec \"$@\" >/dev/full", "sh"), "full", "echo result", "--", "./full.sh")) {
            assertThat(worker.awaitExit(Await.PATIENCE)).as(worker.story()).isEqualTo(1);

            assertThat(worker.stderr()).contains("could not write its output", "standard output cannot be written");
            assertThat(counts("full").getMap()).containsEntry("done", 0).containsEntry("locked", 0);
        }
    }

    @Test
    @Tag("linux")
    void completesAJobOnlyWhenItsOutputHasBeenRead() throws Exception {
        create("piped", new byte[1]);
        String reader =
                "mkfifo piped.fifo; { until [ -e piped.go ]; do sleep 0.1; done; wc -c >piped.tmp; mv piped.tmp piped.bytes; } <piped.fifo &"
                        + " exec \"$@\" >piped.fifo";

        // The output exceeds the worker's pipe, and the rest fits into the job's.
        try (ChildProcess worker = work(
                List.of("sh", "-c", reader, "sh"),
                "piped",
                "head -c 100000 /dev/zero; { sleep 2; touch piped.ended; } >/dev/null 2>&1 &",
                "--",
                "./piped.sh")) {
            awaitFile("piped.ended");
            assertThat(counts("piped").getMap()).containsEntry("done", 0).containsEntry("locked", 1);

            Files.createFile(dir.resolve("piped.go"));

            Await.until("the job is done", () -> counts("piped").getInteger("done") == 1);
            assertThat(worker.terminate(Await.PATIENCE)).isZero();
            awaitFile("piped.bytes");
            assertThat(dir.resolve("piped.bytes")).hasContent("100000");
        }
    }

    @Test
    @Tag("linux")
    void onOtherPlatformsAJobThatCtrlCHasReachedKeepsItsAttempt() throws Exception {
        create("portable", new byte[1]);
        List<String> launcher = List.of("env", "--default-signal", "JAVA_TOOL_OPTIONS=-Dos.arch=other", "setsid");

        try (ChildProcess worker = work(
                launcher,
                "portable",
                "trap 'exit 0' INT; touch portable.begun; while sleep 0.1; do :; done",
                "--",
                "./portable.sh")) {
            awaitFile("portable.begun");

            signal(Deployment.INT_TO_GROUP, ProcessHandle.of(worker.pid()).orElseThrow());

            assertThat(worker.awaitExit(Await.PATIENCE)).as(worker.story()).isZero();
            assertThat(counts("portable").getMap()).containsEntry("done", 0).containsEntry("locked", 0);
            assertThat(receive("portable").getInteger("delivery_count")).isEqualTo(1);
        }
    }

    @Test
    void aRecreatedQueueHasAnotherTopicId() {
        create("again", new byte[1]);
        String first = receive("again").getString("topic_id");
        assertThat(http.send("DELETE", "/admin/queues/again", "application/json", "")
                        .status())
                .isEqualTo(200);

        create("again", new byte[1]);

        assertThat(receive("again").getString("topic_id")).isNotNull().isNotEqualTo(first);
    }

    @Test
    void worksWithAnApiToken(@TempDir Path home) throws Exception {
        try (OAuthNode secured = new OAuthNode(home, "share.coordinator.state.topic.num.partitions=1")) {
            secured.change("PUT", "/admin/queues/guarded", Map.of());
            secured.change("POST", "/api/v1/topics/guarded/records", Map.of("to", "ann"));
            String token = secured.http()
                    .send(
                            "POST",
                            "/admin/tokens",
                            "application/json",
                            """
                            {"name":"worker","operations":["read"],"topics":["guarded"],"groups":["guarded"]}""",
                            "Authorization",
                            "Bearer " + OAuthNode.MINT.token("root", Map.of()))
                    .json()
                    .getString("token");
            List<String> command = ChildProcess.smallJvm(
                    "-Xmx128m",
                    "-jar",
                    FatJarNode.JAR.toString(),
                    "queue",
                    "work",
                    "guarded",
                    "--http",
                    secured.http().uri().toString(),
                    "--",
                    "true");

            try (ChildProcess worker =
                    ChildProcess.start("the worker", command, dir, Map.of("MILLRACE_TOKEN", token))) {
                Await.until(
                        "the job is done",
                        () -> !worker.isAlive() || worker.stderr().contains("done."));

                assertThat(worker.stderr()).contains("attempt 1: done.");
            }
        }
    }

    /** Who gets which signal when a worker is replaced. */
    private enum Deployment {
        INT_TO_GROUP,
        TERM_TO_PROCESS,
        TERM_TO_GROUP,
        TERM_TO_EVERY_PROCESS,
        HUP_TO_GROUP,
        TERM_TO_FIRST_PROCESS
    }

    @Test
    @Tag("linux")
    void deploymentsLeaveEveryJobDoneOnceAtItsFirstAttempt() throws Exception {
        deploy("deployed", EnumSet.complementOf(EnumSet.of(Deployment.TERM_TO_FIRST_PROCESS)));
    }

    @Test
    @Tag("root")
    void stopsInOrderAndReapsOrphansAsTheFirstProcess() throws Exception {
        deploy("first", EnumSet.of(Deployment.TERM_TO_FIRST_PROCESS));
    }

    /** {@code -Ddeployments=20} repeats each kind. The job leaves an orphan, and exits with 0 if a signal reaches it. */
    private void deploy(String queue, Set<Deployment> kinds) throws Exception {
        String script = """
                trap 'exit 0' INT TERM HUP
                (true &)
                echo "$JOB_ID" >>$1.begun
                until [ -e $1.go ]; do sleep 0.05; done
                echo "$JOB_ID $JOB_ATTEMPT" >>$2.done""";
        http.send("PUT", "/admin/queues/" + queue, "application/json", "{}");
        int jobs = 0;
        for (int round = 0; round < Integer.getInteger("deployments", 1); round++) {
            for (Deployment kind : kinds) {
                http.post("/api/v1/topics/" + queue + "/batch", "{\"records\":[{\"value\":1},{\"value\":2}]}");
                jobs += 2;
                String run = queue + jobs;
                List<String> launcher = kind == Deployment.TERM_TO_FIRST_PROCESS
                        ? List.of("unshare", "--pid", "--fork", "--mount-proc")
                        : List.of("env", "--default-signal", "setsid");
                Path begun = Files.createFile(dir.resolve(run + ".begun"));
                try (ChildProcess worker = work(launcher, queue, script, "--", "./" + queue + ".sh", run, queue)) {
                    Await.until("two jobs are running", () -> lines(begun).size() == 2);
                    signal(kind, ProcessHandle.of(worker.pid()).orElseThrow());
                    Await.until("the worker is stopping", () -> worker.stderr().contains("Stopping"));
                    Files.createFile(dir.resolve(run + ".go"));
                    assertThat(worker.awaitExit(Await.PATIENCE))
                            .as(worker.story())
                            .isZero();
                    assertThat(worker.stderr().lines().filter(line -> line.endsWith("done.")))
                            .as("%s: %s", kind, worker.story())
                            .hasSize(kind == Deployment.TERM_TO_EVERY_PROCESS ? 0 : 2);
                }
            }
        }
        int all = jobs;
        if (counts(queue).getInteger("done") < all) {
            try (ChildProcess _ = work(queue, script, "--", "./" + queue + ".sh", queue + all, queue)) {
                Await.until("all jobs are done", () -> counts(queue).getInteger("done") == all);
            }
        }
        assertThat(lines(dir.resolve(queue + ".done")))
                .hasSize(all)
                .doesNotHaveDuplicates()
                .allMatch(line -> line.endsWith(" 1"));
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static void signal(Deployment kind, ProcessHandle started) throws Exception {
        String pid = Long.toString(started.pid());
        String arguments = switch (kind) {
            case INT_TO_GROUP -> "-INT -" + pid;
            case TERM_TO_PROCESS -> "-TERM " + pid;
            case TERM_TO_GROUP -> "-TERM -" + pid;
            case HUP_TO_GROUP -> "-HUP -" + pid;
            // As systemd does: the main process, and then the others by age. Some have ended by then.
            case TERM_TO_EVERY_PROCESS ->
                started.descendants()
                        .map(child -> Long.toString(child.pid()))
                        .collect(Collectors.joining(" ", "-TERM " + pid + " ", " || true"));
            case TERM_TO_FIRST_PROCESS -> {
                ProcessHandle first = started.children().findFirst().orElseThrow();
                Await.until(
                        "only the watchdog and two jobs are left",
                        () -> first.children().count() == 3);
                yield "-TERM " + first.pid();
            }
        };
        assertThat(ChildProcess.succeeds("sh", "-c", "kill " + arguments)).isTrue();
    }

    @Test
    void runsAJobOnceAcrossABrokerCrash() throws Exception {
        create("crash", new byte[1]);

        try (ChildProcess worker =
                work("crash", "echo run >>crash.runs; until [ -e crash.go ]; do sleep 0.2; done", "--", "./crash.sh")) {
            awaitFile("crash.runs");
            node.process().kill();
            node.start();
            Await.until(
                    "the job is locked", () -> Objects.equals(counts("crash").getInteger("locked"), 1));
            Files.createFile(dir.resolve("crash.go"));

            Await.until("the job is done", () -> counts("crash").getInteger("done") == 1);
            assertThat(dir.resolve("crash.runs")).hasContent("run");
            assertThat(worker.stderr()).doesNotContain("may run twice");
        }
    }
}
