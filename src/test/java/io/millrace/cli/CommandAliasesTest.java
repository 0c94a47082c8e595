package io.millrace.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.common.SystemClock;
import io.millrace.server.CommandWiring;
import io.millrace.testkit.RequiresFeature;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Commands and options that were renamed still accept their former names. */
class CommandAliasesTest {
    @ParameterizedTest
    @CsvSource({"broker drain 3, millrace broker drain", "node drain 3, millrace broker drain"})
    void resolvesBothNamesToTheSameCommand(String line, String command) {
        assertThat(parse(line).qualifiedName()).isEqualTo(command);
    }

    @ParameterizedTest
    @RequiresFeature("tiering")
    @CsvSource({"topic storage orders", "topic store orders"})
    void resolvesBothNamesOfTheStorageCommand(String line) {
        resolvesBothNamesToTheSameCommand(line, "millrace topic storage");
    }

    @ParameterizedTest
    @CsvSource({
        "dev-cluster, --brokers, 3",
        "dev-cluster --brokers 5, --brokers, 5",
        "dev-cluster --nodes 5, --brokers, 5"
    })
    void setsTheSameOptionUnderBothNames(String line, String option, String expected) {
        Object value = parse(line).findOption(option).getValue();

        assertThat(value).hasToString(expected);
    }

    @ParameterizedTest
    @RequiresFeature("queues")
    @CsvSource({
        "group dead-letter g t:0 1, --no-advance, false",
        "group dead-letter g t:0 1 --no-advance, --no-advance, true",
        "group dead-letter g t:0 1 --stay, --no-advance, true",
        "dead-letter redrive dlq.g --all --force, --force, true",
        "dead-letter redrive dlq.g --all --again, --force, true"
    })
    void setsTheSameDlqOptionUnderBothNames(String line, String option, String expected) {
        setsTheSameOptionUnderBothNames(line, option, expected);
    }

    private static CommandSpec parse(String line) {
        String[] arguments = line.split(" ");
        CommandRunner runner = CommandWiring.runner(
                new CapturedConsole("").console(),
                request -> {
                    throw new AssertionError("parsing must not start a broker");
                },
                SystemClock.INSTANCE);
        List<CommandLine> commands =
                runner.commandLine(arguments).parseArgs(arguments).asCommandLineList();
        return commands.get(commands.size() - 1).getCommandSpec();
    }
}
