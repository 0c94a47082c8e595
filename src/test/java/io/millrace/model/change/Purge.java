package io.millrace.model.change;

import static io.millrace.model.state.Violation.require;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.millrace.model.cluster.Action;
import io.millrace.model.cluster.Http;
import io.millrace.model.cluster.Life;
import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.InProcessCommand;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/** Runs {@code topic delete --purge}, after which no file of a broker may hold a record of the sequence. Then it creates the topic again. */
public final class Purge implements Action {
    @Override
    public void run(Life life, Random random) throws Exception {
        life.endDependents();
        Restore.awaitOnAllBrokers(life, true);
        if (random.nextInt(3) == 0) {
            life.log("already deleted");
            life.delete(life.topic());
            Restore.awaitOnAllBrokers(life, false);
        }
        String output = purge(
                life, life.brokers().node(Action.oneOf(random, life.brokers().ids())));
        Restore.awaitOnAllBrokers(life, false);
        Http http = life.http(random);
        boolean isRestorable = Http.objects(http.get("/admin/deleted-topics").getJsonArray("topics")).stream()
                .anyMatch(topic -> topic.getString("name").equals(life.topic()));
        require(
                !isRestorable || output.toLowerCase(Locale.ROOT).contains("deleted topic"),
                "a purge names what stays restorable",
                output);

        // The DLQ and the schedule topic have records of the sequence too.
        life.topicsEverCreated().forEach(name -> http.delete("/admin/deleted-topics/" + name));
        for (int broker : life.brokers().ids()) {
            life.retry("no file holds a purged record", () -> {
                List<File> holders = new ArrayList<>();
                search(life, life.brokers().node(broker).logDir().toFile(), holders);
                // A table outlives its topic, and the purge must state for how long.
                holders.removeIf(file -> file.getPath().contains("/millrace.tables/") && output.contains("table drop"));
                if (!holders.isEmpty()) {
                    Await.passing(Duration.ofSeconds(2)); // A search is expensive.
                }
                Life.expect(holders.isEmpty(), holders);
            });
        }
        new Create().run(life, random);
    }

    private static String purge(Life life, FatJarNode broker) throws IOException, InterruptedException {
        try (ChildProcess command = InProcessCommand.run(
                "topic",
                "delete",
                life.topic(),
                "--purge",
                "--yes",
                "-b",
                broker.bootstrap(),
                "--http",
                broker.http())) {
            require(command.awaitExit(Await.PATIENCE.multipliedBy(2)) == 0, "a purge succeeds", command.story());
            return command.stdout() + command.stderr();
        }
    }

    /** Skips the logs of other sequences. A file that is renamed meanwhile can be missed. */
    private static void search(Life life, File directory, List<File> holders) throws IOException {
        File[] files = directory.listFiles((parent, name) ->
                !name.startsWith(Life.PREFIX) || name.matches(life.topic() + "\\D.*|" + life.topic()));
        for (File file : files == null ? new File[0] : files) {
            if (file.isDirectory()) {
                search(life, file, holders);
            } else if (contentOf(file).contains(life.signature())) {
                holders.add(file);
            }
        }
    }

    private static String contentOf(File file) throws IOException {
        try {
            return Files.readString(file.toPath(), ISO_8859_1);
        } catch (NoSuchFileException deleted) {
            return "";
        }
    }
}
