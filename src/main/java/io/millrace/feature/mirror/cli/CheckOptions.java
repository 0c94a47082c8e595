package io.millrace.feature.mirror.cli;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.feature.mirror.compare.Difference.Check;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Option;

/** Which checks of a verification to skip. Confined to its command. */
final class CheckOptions {
    @Option(
            names = "--skip-checks",
            paramLabel = "check",
            split = ",",
            description = "Verification checks to skip: topics, configs, offsets, acls, producers, groups. Records are"
                    + " always compared.")
    private List<String> labels = new ArrayList<>();

    Set<Check> skipped() {
        try {
            return Check.toSkip(labels);
        } catch (IllegalArgumentException invalid) {
            throw CommandFailure.usage(String.valueOf(invalid.getMessage()), invalid);
        }
    }
}
