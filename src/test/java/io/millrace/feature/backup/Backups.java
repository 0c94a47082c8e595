package io.millrace.feature.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.InProcessCommand;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;

/** What the tests of backups share. */
final class Backups {
    private Backups() {}

    /** Runs a command, checks its exit code, and returns its output, or its errors if it is to fail. */
    static String run(int exitCode, String... arguments) throws IOException, InterruptedException {
        try (ChildProcess command = InProcessCommand.run(arguments)) {
            assertThat(command.awaitExit(Await.PATIENCE.multipliedBy(3)))
                    .as(command::story)
                    .isEqualTo(exitCode);
            return exitCode == 0 ? command.stdout() : command.stdout() + command.stderr();
        }
    }

    static JsonObject backUp(String http, Path target) throws IOException, InterruptedException {
        return new JsonObject(run(0, "backup", target.toString(), "--http", http, "--json"));
    }

    static String failure(String http, Path target) throws IOException, InterruptedException {
        return run(1, "backup", target.toString(), "--http", http);
    }

    static void verify(Path target) throws IOException, InterruptedException {
        assertThat(run(0, "backup", "--verify", target.toString())).contains("All files match");
    }

    static Map<Path, Integer> contentHashes(Path directory) {
        Map<Path, Integer> hashes = new HashMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                hashes.put(file, Arrays.hashCode(Files.readAllBytes(file)));
            }
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        return hashes;
    }

    /** Returns the plan and the result. */
    static String restore(int exitCode, Path backup, String... options) throws IOException, InterruptedException {
        try (ChildProcess command = InProcessCommand.run(
                Stream.concat(Stream.of("restore", "--yes", "--from", backup.toString()), Stream.of(options))
                        .toArray(String[]::new))) {
            assertThat(command.awaitExit(Await.PATIENCE.multipliedBy(3)))
                    .as(command::story)
                    .isEqualTo(exitCode);
            return command.stderr() + command.stdout();
        }
    }

    static Connection connectionTo(HttpNode node) {
        return Connection.plain(node.bootstrap(), "http://" + http(node));
    }

    static String http(HttpNode node) {
        return node.http().uri().getAuthority();
    }

    static void createTopic(String bootstrap, String topic, int partitions, Map<String, String> configs)
            throws ExecutionException, InterruptedException {
        try (Admin admin = Clients.admin(bootstrap)) {
            admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1).configs(configs)))
                    .all()
                    .get();
        }
    }

    static List<String> numberedValues(int from, int toExclusive, int sizeBytes) {
        return IntStream.range(from, toExclusive)
                .mapToObj(number ->
                        number + " ".repeat(sizeBytes - Integer.toString(number).length()))
                .toList();
    }

    /** Writes to partition 0. */
    static void produce(String bootstrap, String topic, List<String> values)
            throws ExecutionException, InterruptedException {
        try (var producer = Clients.producer(bootstrap, Map.of())) {
            for (Future<?> sent : values.stream()
                    .map(value -> producer.send(new ProducerRecord<>(topic, 0, "key", value)))
                    .toList()) {
                sent.get();
            }
        }
    }
}
