package io.millrace.security.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EventFileTest {
    @TempDir
    Path directory = Path.of("");

    private static List<byte[]> lines(String... lines) {
        return List.of(lines).stream().map(line -> line.getBytes(UTF_8)).toList();
    }

    @Test
    void keepsSoManyFullFiles() throws IOException {
        Path path = directory.resolve("audit/events.json");
        EventFile file = new EventFile(path, 20, 2);
        for (int number = 0; number < 9; number++) {
            file.append(lines("event " + number), number % 2 == 0);
        }
        file.close();

        assertThat(Files.readAllLines(path)).containsExactly("event 8");
        assertThat(Files.readAllLines(directory.resolve("audit/events.json.1"))).containsExactly("event 6", "event 7");
        assertThat(Files.readAllLines(directory.resolve("audit/events.json.2"))).containsExactly("event 4", "event 5");
        for (Path each : List.of(path, directory.resolve("audit/events.json.1"))) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(each)))
                    .isEqualTo("rw-------");
        }
        assertThat(directory.resolve("audit/events.json.3")).doesNotExist();
    }

    /** A power cut may leave any part of the last line. */
    @Test
    void goesOnBehindTheLastWholeLine() throws IOException {
        Path path = directory.resolve("events.json");
        for (int rest : IntStream.range(0, 8).toArray()) {
            Files.writeString(path, "event 1\nevent 2\n" + "event 3".substring(0, rest));
            EventFile file = new EventFile(path, 1_000, 1);
            file.append(lines("event 4", "event 5"), false);
            file.close();

            assertThat(Files.readAllLines(path)).containsExactly("event 1", "event 2", "event 4", "event 5");
        }
    }

    @Test
    void goesOnInANewFileWhenSomebodyTookTheOldOneAway() throws IOException {
        Path path = directory.resolve("events.json");
        EventFile file = new EventFile(path, 1_000, 1);
        file.append(lines("event 1"), false);
        Files.move(path, directory.resolve("taken"));
        file.append(lines("event 2"), false);
        Files.writeString(path, "of somebody else\n", StandardOpenOption.APPEND);
        file.close();

        assertThat(Files.readAllLines(directory.resolve("taken"))).containsExactly("event 1");
        assertThat(Files.readAllLines(path)).containsExactly("event 2", "of somebody else");
    }

    @Test
    @Tag("linux")
    void saysWhyNothingCanBeWritten() {
        EventFile full = new EventFile(Path.of("/dev/full"), 1_000, 1);
        EventFile nowhere = new EventFile(directory.resolve("no/such/events.json"), 1_000, 1);

        assertThatThrownBy(() -> full.append(lines("event"), true)).hasMessageContaining("No space left on device");
        assertThatThrownBy(() -> nowhere.append(lines("event"), true))
                .hasMessageContaining(directory.resolve("no") + " does not exist");
    }
}
