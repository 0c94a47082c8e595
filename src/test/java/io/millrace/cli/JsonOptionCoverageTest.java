package io.millrace.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cli.terminal.CapturedConsole;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The conventions that every command follows. */
class JsonOptionCoverageTest {
    @Test
    void everyCommandHasJson() {
        assertThat(CommandTree.runnable())
                .allSatisfy((name, command) ->
                        assertThat(command.optionsMap()).as(name).containsKey("--json"));
    }

    @Test
    void everyCommandThatChangesSomethingHasDryRunAndYes() {
        assertThat(CommandTree.changing())
                .allSatisfy((name, command) ->
                        assertThat(command.optionsMap()).as(name).containsKeys("--dry-run", "--yes", "-y"));
    }

    @Test
    void theFirstHelpPageHasEveryCommandInAGroup() {
        CapturedConsole console = new CapturedConsole("");

        console.runner().run("help");

        assertThat(console.out())
                .doesNotContain("Other commands")
                .containsSubsequence(List.of(
                        "Getting started:",
                        "\n  start ",
                        "\n  topic ",
                        "\n  produce ",
                        "\n  consume ",
                        "Topics and data:"));
    }

    @Test
    void helpShowsTheSameAsTheOption() {
        CapturedConsole byCommand = new CapturedConsole("");
        CapturedConsole byOption = new CapturedConsole("");

        byCommand.runner().run("help", "topic", "create");
        byOption.runner().run("topic", "create", "--json", "--help");

        assertThat(byCommand.out()).startsWith("Usage: millrace topic create").isEqualTo(byOption.out());
        assertThat(byCommand.runner().run("help", "topic", "craete")).isEqualTo(2);
        assertThat(byCommand.err()).contains("millrace topic craete");
    }
}
