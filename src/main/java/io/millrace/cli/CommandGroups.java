package io.millrace.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Help;

/** Lists the top-level commands by task, on the first help page. Stateless. */
final class CommandGroups {
    private record Group(String heading, List<String> commands) {
        Group(String heading, String commands) {
            this(heading, List.of(commands.split(" ")));
        }
    }

    private static final List<Group> GROUPS = List.of(
            new Group("Getting started", "start topic produce consume queue"),
            new Group("Topics and data", "schema schedule table apply export"),
            new Group("Applications", "group dead-letter transaction clients"),
            new Group("Development", "dev-cluster testing bench"),
            new Group("Access", "user acl role token quota"),
            new Group("Clusters", "cluster alert config broker partition balance mirror migrate"),
            new Group("Recovery", "backup restore inspect log-dir dump-log debug"),
            new Group("Your shell", "profile completion version help"));

    private CommandGroups() {}

    /** A build may lack some of the commands, or have others. */
    static String render(Help help) {
        Map<String, Help> remaining = new LinkedHashMap<>(help.subcommands());
        StringBuilder text = new StringBuilder();
        for (Group group : GROUPS) {
            Map<String, Help> members = new LinkedHashMap<>();
            group.commands().stream()
                    .filter(remaining::containsKey)
                    .forEach(name -> members.put(name, remaining.remove(name)));
            text.append(section(help, group.heading(), members));
        }
        return text + section(help, "Other commands", remaining);
    }

    private static String section(Help help, String heading, Map<String, Help> commands) {
        return commands.isEmpty() ? "" : help.createHeading("%n" + heading + ":%n") + help.commandList(commands);
    }
}
