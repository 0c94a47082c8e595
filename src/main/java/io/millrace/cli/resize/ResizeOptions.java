package io.millrace.cli.resize;

import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.DurationText;
import io.millrace.cli.terminal.JsonOption;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that all resize commands share. Confined to its command. */
final class ResizeOptions {
    @Mixin
    ChangeOptions change = new ChangeOptions();

    @Option(
            names = "--max-moves",
            paramLabel = "n",
            description = "Maximum number of reassignments to run at a time. Default: 100.")
    Optional<Integer> maxMoves = Optional.empty();

    @Option(
            names = "--timeout",
            paramLabel = "duration",
            converter = DurationText.OrSeconds.class,
            description =
                    "Fail if the change is not complete after this time, such as 30m. Default: wait while it can make progress.")
    Optional<Duration> timeout = Optional.empty();

    @Mixin
    JsonOption json = new JsonOption();
}
