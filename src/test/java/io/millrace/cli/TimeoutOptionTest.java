package io.millrace.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TimeoutOptionTest {
    /** These commands start a broker, work on files or only print. */
    private static final List<String> LOCAL_COMMANDS = List.of("""
            start, dev-cluster, load-classes, restore, completion, help, version, dump-log, cluster ca, cluster init, cluster recover,
            inspect, log-dir recover, log-dir reset-metadata,
            profile create, profile use, profile delete, profile list, profile show""".split(",\\s"));

    @Test
    void everyCommandThatReachesABrokerHasTheOption() {
        List<String> withoutOption = CommandTree.byName().values().stream()
                .filter(command -> command.subcommands().isEmpty() && command.findOption("--timeout") == null)
                .map(command -> command.qualifiedName().substring("millrace ".length()))
                .toList();

        assertThat(withoutOption).isSubsetOf(LOCAL_COMMANDS);
    }
}
