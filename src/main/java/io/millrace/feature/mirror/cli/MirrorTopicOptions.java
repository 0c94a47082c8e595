package io.millrace.feature.mirror.cli;

import io.millrace.cli.terminal.CommandFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Options that select the mirror topics of a command. Confined to its command. */
final class MirrorTopicOptions {
    @Parameters(arity = "0..*", paramLabel = "topic", description = "Topic names. * matches any characters.")
    private List<String> topics = new ArrayList<>();

    @Option(names = "--all", description = "Select all topics of the link.")
    private boolean all;

    @Option(names = "--link", paramLabel = "name", description = "Link name. Optional if there is only one link.")
    private Optional<String> link = Optional.empty();

    Optional<String> link() {
        return link;
    }

    List<String> topics() {
        if (all == !topics.isEmpty()) {
            throw CommandFailure.usage("Specify either topic names or --all.");
        }
        return all ? List.of("*") : List.copyOf(topics);
    }
}
