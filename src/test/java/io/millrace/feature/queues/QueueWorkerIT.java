package io.millrace.feature.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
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
                "the worker", Stream.concat(command.stream(), Stream.of(more)).toList(), dir, Map.of());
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
            assertThat(worker.stdout()).contains("exact-0-0 1 @exact.sh $(id)");
        }
    }

    @Test
    void keepsTheEndOfTheErrorOutputOfACommandThatIgnoresItsInput() throws Exception {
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
            assertThat(http.post("/api/v1/topics/broken/queues/broken/receive", "{}")
                            .json()
                            .getJsonArray("records")
                            .getJsonObject(0)
                            .getInteger("delivery_count"))
                    .isEqualTo(1);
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
    void releasesAJobThatOutlastsTheStopTimeout() throws Exception {
        create("endless", new byte[1]);

        try (ChildProcess worker = work(
                "endless",
                "sleep 600 & echo $! >pid.tmp; mv pid.tmp endless.pid; wait",
                "--stop-timeout",
                "3s",
                "--",
                "./endless.sh")) {
            awaitFile("endless.pid");

            assertThat(worker.terminate(Await.PATIENCE)).isZero();
            assertThat(counts("endless").getMap()).containsEntry("locked", 0).containsEntry("done", 0);
            long pid =
                    Long.parseLong(Files.readString(dir.resolve("endless.pid")).strip());
            Await.until(
                    "the command's child has ended",
                    () -> ProcessHandle.of(pid)
                            .flatMap(child -> child.info().command())
                            .isEmpty());
        }
    }

    @Test
    void runsAJobOnceAcrossABrokerCrash() throws Exception {
        create("crash", new byte[1]);

        try (ChildProcess worker =
                work("crash", "echo run >>crash.runs; until [ -e crash.go ]; do sleep 0.2; done", "--", "./crash.sh")) {
            awaitFile("crash.runs");
            node.process().kill();
            node.start();
            Await.until("the worker has the job again", () -> worker.stderr().contains("is still running"));
            Files.createFile(dir.resolve("crash.go"));

            Await.until("the job is done", () -> counts("crash").getInteger("done") == 1);
            assertThat(dir.resolve("crash.runs")).hasContent("run");
        }
    }
}
