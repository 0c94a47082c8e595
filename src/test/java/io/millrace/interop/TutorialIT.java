package io.millrace.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.MarkdownPage;
import io.millrace.testkit.MarkdownPage.Example;
import io.millrace.testkit.NetworkNamespaces;
import io.millrace.testkit.RequiresFeature;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Types the tutorial's commands into one shell, unchanged. Each must succeed and print the lines that the page shows, in any order. The shell
 * has its own network namespace, in which the default ports are free.
 */
@Tag("root")
@Tag("programs")
@Tag("fault")
@Tag("long")
@RequiresFeature("queues")
class TutorialIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    /** Commands that change nothing, and that a reader repeats until the cluster has settled. */
    private static final Pattern STATUS = Pattern.compile("millrace \\S+ (describe|status|show)\\b.*\n");

    private static final Pattern BROKER_IDS = Pattern.compile("\\b\\d(,\\d)+\\b");

    @Test
    void commandsPrintWhatThePageShows(@TempDir Path home) throws Exception {
        installLauncher(home);

        try (NetworkNamespaces network = NetworkNamespaces.create(1)) {
            followPage(Path.of("docs/learn/tutorial.md"), network.place(1).commandPrefix(), home);
        }
    }

    /** For scripts/release-test, which provides the namespace. The arguments are the page and the directory of an installation. */
    public static void main(String[] arguments) throws Exception {
        assertThat(followPage(Path.of(arguments[0]), List.of(), Path.of(arguments[1])))
                .doesNotContain(" ERROR ");
    }

    /** Returns the output of the shell, which ends with the brokers' logs. */
    private static String followPage(Path page, List<String> commandPrefix, Path home) throws Exception {
        List<Example> examples = MarkdownPage.read(page).examples();
        assertThat(examples).anyMatch(example -> !example.output().isEmpty());
        try (ChildProcess shell = startShell(commandPrefix, home)) {
            for (Example example : examples) {
                follow(example, shell);
            }
            type("cat broker[123].log\n", shell); // An ERROR in the output fails the test.
            return shell.stdout();
        }
    }

    /** The real launcher would leave a process behind that creates a CDS archive. */
    private static void installLauncher(Path home) throws IOException {
        Path launcher = Files.createDirectory(home.resolve("bin")).resolve("millrace");
        String java = String.join("' '", FatJarNode.javaCommand(FatJarNode.JAR, List.of()));
        Files.writeString(launcher, "#!/bin/sh\nexec '" + java + "' \"$@\"\n");
        Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
    }

    /** The shell outlives a failed command, so that closing it finds and ends the brokers. */
    private static ChildProcess startShell(List<String> commandPrefix, Path home) throws IOException {
        List<String> command = new ArrayList<>(commandPrefix);
        command.addAll(List.of("bash", "-O", "expand_aliases"));
        ChildProcess shell = ChildProcess.start("the tutorial", command, home, Map.of("TMPDIR", home.toString()));
        shell.say("exec 2>&1; trap 'code=$?' ERR");
        return shell;
    }

    private static void follow(Example example, ChildProcess shell) throws Exception {
        String commands = example.commands();
        if (STATUS.matcher(commands).matches()) {
            Await.untilAsserted(commands, PATIENCE, () -> assertOutput(example, shell, type(commands, shell)));
        } else if (commands.contains(" & ")) {
            int start = type(commands, shell);
            Await.untilAsserted(commands, PATIENCE, () -> assertOutput(example, shell, start));
        } else {
            assertOutput(example, shell, type(commands, shell));
        }
    }

    /** Runs commands that must succeed, and returns the position at which their output starts. */
    private static int type(String commands, ChildProcess shell) throws Exception {
        int start = shell.stdout().length();
        String marker = UUID.randomUUID() + " exit code ";
        shell.say("code=0\n{\n" + commands + "} </dev/null\necho " + marker + "$code");
        String result = shell.awaitLine(line -> line.contains(marker), PATIENCE);
        assertThat(result).as("%s%s", commands, shell.story()).endsWith(marker + 0);
        return start;
    }

    private static void assertOutput(Example example, ChildProcess shell, int start) {
        List<String> actual = lines(shell.stdout().substring(start));
        for (String expected : lines(example.output())) {
            String pattern = Pattern.quote(expected).replace("...", "\\E.*\\Q");
            assertThat(actual).as("%sprints %s", example.commands(), expected).anyMatch(line -> line.matches(pattern));
        }
        if (example.commands().contains("millrace consume")) {
            assertThat(records(actual)).as("%s", example.commands()).isEqualTo(records(lines(example.output())));
        }
    }

    private static List<String> records(List<String> lines) {
        return lines.stream().filter(line -> line.endsWith("}")).sorted().toList();
    }

    private static List<String> lines(String text) {
        return text.lines()
                .map(line -> line.strip().replaceAll("\\s+", " "))
                .filter(line -> !line.isEmpty())
                .map(TutorialIT::sortBrokerIds)
                .toList();
    }

    private static String sortBrokerIds(String line) {
        return BROKER_IDS
                .matcher(line)
                .replaceAll(
                        ids -> Stream.of(ids.group().split(",", -1)).sorted().collect(Collectors.joining(",")));
    }
}
