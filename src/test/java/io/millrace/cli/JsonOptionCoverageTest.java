package io.millrace.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class JsonOptionCoverageTest {
    /** These commands perform an action, and print only its plan, its progress or a confirmation. */
    private static final List<String> ACTIONS = List.of("""
            start, dev-cluster, load-classes, restore, restore release, completion, produce, debug bundle, log-dir recover, log-dir reset-metadata,
            acl grant, acl revoke, role grant, role revoke, role delete, user delete, token revoke, quota set, quota delete,
            broker drain, broker remove, broker replace-disk, broker retire, cluster ca, cluster init, cluster finalize, cluster recover, partition elect,
            topic create, topic alter, topic delete, table drop, transaction abort, group delete,
            profile create, profile use, profile delete, schema delete, schedule cancel, dead-letter cancel,
            mirror update, mirror pause, mirror resume, mirror promote, mirror failover, mirror reverse, mirror back,
            mirror delete""".split(",\\s"));

    @Test
    void everyCommandThatPrintsDataHasTheOption() {
        List<String> withoutOption = CommandTree.byName().values().stream()
                .filter(command -> command.subcommands().isEmpty() && command.findOption("--json") == null)
                .map(command -> command.qualifiedName().substring("millrace ".length()))
                .toList();

        assertThat(withoutOption).isSubsetOf(ACTIONS);
    }
}
