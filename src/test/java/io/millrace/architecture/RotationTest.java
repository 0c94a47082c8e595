package io.millrace.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Continuous integration runs only a share of the classes that are tagged {@code long}. */
class RotationTest {
    private static final Pattern TEST_CLASS = Pattern.compile("`(\\w+(?:Test|IT))`");
    private static final Pattern RUNS_EVERY_TIME = Pattern.compile("Crash|Damage|Failover|Fault|Transaction");

    @Test
    void noTestOfDurabilityFailoverOrTransactionsIsRotated() throws IOException {
        String manual = Files.readString(Path.of("docs/inside/tests.md"));
        // The table's last row is about bounds, whose tests may be rotated.
        String guarantees = manual.substring(manual.indexOf("\n## Guarantees"), manual.indexOf("| Every queue"));
        List<String> named = TEST_CLASS
                .matcher(guarantees)
                .results()
                .map(name -> name.group(1))
                .toList();

        List<String> rotated = rotatedClasses();

        assertThat(rotated).isNotEmpty().doesNotContainAnyElementsOf(named).noneMatch(RUNS_EVERY_TIME.asPredicate());
    }

    private static List<String> rotatedClasses() throws IOException {
        List<String> names = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readAllLines(file).contains("@Tag(\"long\")")) {
                    names.add(file.getFileName().toString().replace(".java", ""));
                }
            }
        }
        return names;
    }
}
