package io.millrace.feature.schemas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.testkit.HttpNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
class SchemaCommandTest {
    private static final String SCHEMA = "{\"type\":\"record\",\"name\":\"Order\",\r\n \"fields\":[]}";

    private HttpNode node;
    private CapturedConsole console = new CapturedConsole("");
    private String failure = "";

    @BeforeAll
    void start(@TempDir Path dir) throws IOException {
        node = HttpNode.start(dir);
    }

    @AfterAll
    void stop() {
        node.close();
    }

    /** Runs a command with an answer for it on standard input. */
    private int run(String input, String... arguments) {
        console = new CapturedConsole(input);
        failure = "";
        List<String> all = new ArrayList<>(List.of(arguments));
        all.add("--http");
        all.add(node.http().uri().getAuthority());
        CommandLine command = SchemaCommand.withSubcommands(console.console()).build(List.of());
        command.setExecutionExceptionHandler((thrown, line, parsed) -> {
            failure = String.valueOf(thrown.getMessage());
            return thrown instanceof CommandFailure refused ? refused.exitCode() : -1;
        });
        return command.execute(all.toArray(String[]::new));
    }

    @Test
    @Order(1) // It expects schema ID 1, which no other subject may share.
    void worksWithASubjectFromItsFirstVersionToItsEnd(@TempDir Path files) throws IOException {
        Path file = files.resolve("order.avsc");
        Files.write(file, ("\uFEFF" + SCHEMA).getBytes(StandardCharsets.UTF_16LE));

        assertThat(run("", "register", "cli-value", file.toString())).isEqualTo(ExitCode.OK);
        assertThat(console.out()).contains("version 1 of cli-value", "ID 1");
        assertThat(run("\"string\"", "check", "cli-value", "-")).isEqualTo(ExitCode.FAILED);
        assertThat(console.out()).contains("incompatible").contains("BACKWARD");
        assertThat(run("", "check", "cli-value", file.toString())).isEqualTo(ExitCode.OK);
        assertThat(run("", "show", "cli-value", "--raw")).isEqualTo(ExitCode.OK);
        assertThat(console.out().strip()).isEqualTo("{\"type\":\"record\",\"name\":\"Order\",\"fields\":[]}");
        assertThat(run("", "list", "cli")).isEqualTo(ExitCode.OK);
        assertThat(console.out()).contains("cli-value").contains("AVRO");

        assertThat(run("no\n", "delete", "cli-value")).isEqualTo(ExitCode.FAILED);
        assertThat(console.err()).contains("soft-deleted");
        assertThat(failure).contains("Nothing was changed");
        assertThat(run("yes\n", "delete", "cli-value")).isEqualTo(ExitCode.OK);
        assertThat(run("", "show", "--id", "1")).as("records can still be read").isEqualTo(ExitCode.OK);
        assertThat(run("", "delete", "cli-value", "--permanent", "--yes")).isEqualTo(ExitCode.OK);
        assertThat(run("", "show", "--id", "1")).isEqualTo(ExitCode.FAILED);
        assertThat(run("", "delete", "cli-value", "--yes")).isEqualTo(ExitCode.FAILED);
    }

    @Test
    void takesFilesAsProjectsHaveThemAndLosesNoCharacter(@TempDir Path files) throws IOException {
        String text = "/* Licence */\n// Größe\n" + SCHEMA;
        Path file = files.resolve("size.avsc");

        Files.writeString(file, text);
        assertThat(run("", "register", "licence-value", file.toString())).isEqualTo(ExitCode.OK);
        Files.write(file, text.getBytes(StandardCharsets.ISO_8859_1));
        assertThat(run("", "register", "licence-value", file.toString())).isEqualTo(ExitCode.USAGE);
        assertThat(failure).contains("line 2 is not valid UTF-8");
        Files.writeString(file, " \n");
        assertThat(run("", "register", "licence-value", file.toString())).isEqualTo(ExitCode.USAGE);
        assertThat(failure).endsWith("size.avsc is empty.");
    }

    @Test
    void saysWhatIsWrongWithWhatItWasGiven() {
        assertThat(run("", "register", "bad-value", "/no/such/file")).isEqualTo(ExitCode.USAGE);
        assertThat(run("{", "register", "bad-value", "-")).isEqualTo(ExitCode.FAILED);
        assertThat(failure).contains("AVRO");
        assertThat(run("{}", "register", "bad-value", "-", "--reference", "x")).isEqualTo(ExitCode.USAGE);
        assertThat(run("", "show")).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void rejectsASavedRequestBodyAndASubjectWithOuterSpaces() {
        String body = "{\"schemaType\":\"AVRO\",\"schema\":\"\\\"string\\\"\"}";
        for (String type : List.of("json", "avro")) {
            assertThat(run(body, "register", "saved-value", "-", "--type", type))
                    .isNotEqualTo(ExitCode.OK);
            assertThat(failure).contains("not a schema", "jq -r .schema");
        }
        assertThat(run(SCHEMA, "register", "spaced-value ", "-")).isNotEqualTo(ExitCode.OK);
        assertThat(failure).contains("whitespace");
    }
}
