package io.millrace.feature.mirror.cli;

import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Options that control when a cut-over may happen. Confined to its command. */
final class CutOverOptions {
    @Option(
            names = "--wait",
            paramLabel = "duration",
            defaultValue = "60s",
            description =
                    "How long the cut-over waits for the verification to pass while the lag does not shrink, such as 30s or 10m. Default: ${DEFAULT-VALUE}.")
    private Duration timeout = Duration.ofMinutes(1);

    @Option(
            names = "--quiet-period",
            paramLabel = "duration",
            description = "How long the source must be without writes before the cut-over. Default: twice the longest"
                    + " recent pause between writes, at least 5s and at most 45s.")
    private Optional<Duration> quietPeriod = Optional.empty();

    Duration timeout() {
        return timeout;
    }

    Optional<Duration> quietPeriod() {
        return quietPeriod;
    }
}
