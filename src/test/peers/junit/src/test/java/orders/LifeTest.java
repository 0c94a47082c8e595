package orders;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.millrace.Millrace;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node leaves behind. */
class LifeTest {
    @Test
    void aRestartKeepsAddressesAndRecordsAndTheEndLeavesNothing() throws Exception {
        ProcessHandle process;
        Path folder;
        List<ProcessHandle> shared = ProcessHandle.current().children().toList();
        try (Millrace node = Millrace.start()) {
            String address = node.bootstrapServers();
            String url = node.httpUrl();
            node.createTopic("orders", 2);
            Client.send(address, "orders", "one");

            node.restart();

            assertEquals(address, node.bootstrapServers());
            assertEquals(url, node.httpUrl());
            assertEquals(List.of("one"), Client.receive(address, "orders", 1));
            process = ProcessHandle.current()
                    .children()
                    .filter(child -> !shared.contains(child))
                    .findFirst()
                    .orElseThrow();
            folder = Path.of(process.info().commandLine().orElseThrow().replaceFirst(".* --on-leash (\\S+).*", "$1"));
            assertTrue(Files.isDirectory(folder), folder.toString());
        }

        assertFalse(process.isAlive());
        assertFalse(Files.exists(folder), folder.toString());
    }

    @Test
    void aDamagedCdsArchiveDoesNotPreventAStart() throws Exception {
        Millrace.start().close();
        Millrace.start().close(); // The second broker writes the archive.
        List<Path> archives;
        try (Stream<Path> files = Files.list(Path.of(System.getenv("XDG_CACHE_HOME"), "millrace"))) {
            archives = files.filter(file -> file.toString().endsWith(".jsa")).toList();
        }
        assertFalse(archives.isEmpty());
        for (Path archive : archives) {
            byte[] content = Files.readAllBytes(archive);
            Arrays.fill(content, 1 << 20, content.length, (byte) 0x55);
            Files.delete(archive); // A shared broker may have mapped the file.
            Files.write(archive, content);
        }

        try (Millrace node = Millrace.start()) {
            node.createTopic("orders", 1);
            Client.send(node.bootstrapServers(), "orders", "one");

            assertEquals(List.of("one"), Client.receive(node.bootstrapServers(), "orders", 1));
        }
    }

    @Test
    void aNodeGoesWithATestThatIsKilled(@TempDir Path temporary) throws Exception {
        Process test = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Djava.io.tmpdir=" + temporary,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Killed.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String started = new BufferedReader(new InputStreamReader(test.getInputStream())).readLine();
        assertTrue(String.valueOf(started).startsWith("127.0.0.1:"), started);
        ProcessHandle node = test.children().findFirst().orElseThrow();
        assertEquals(1, folders(temporary).size());

        test.destroyForcibly().waitFor();

        node.onExit().get(60, TimeUnit.SECONDS);
        assertEquals(Set.of(), folders(temporary));
    }

    /** A program that starts a node and does not end by itself. */
    static final class Killed {
        public static void main(String[] arguments) throws Exception {
            System.out.println(Millrace.start().bootstrapServers());
            Thread.sleep(Long.MAX_VALUE);
        }
    }

    private static Set<Path> folders(Path temporary) throws Exception {
        try (Stream<Path> found = Files.list(temporary)) {
            return found.filter(path -> path.getFileName().toString().startsWith("millrace-"))
                    .collect(Collectors.toSet());
        }
    }
}
