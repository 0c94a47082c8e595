package io.millrace.cli.completion;

import io.millrace.cli.client.ProfileSelection;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * What a shell can complete after one command. Immutable.
 *
 * @param path the words that lead to the command, such as {@code millrace topic list}
 * @param arguments the values of its positional parameters
 */
record CommandNode(String path, List<Subcommand> subcommands, List<Flag> options, Values arguments) {

    record Subcommand(String name, String summary) {}

    /** An option; {@code values} is empty if it takes no value. */
    record Flag(List<String> names, String summary, Optional<Values> values) {}

    /** Where the candidates for a value come from. Without {@code words}, {@code WORDS} completes nothing. */
    record Values(Source source, List<String> words) {
        static final Values NONE = new Values(Source.WORDS, List.of());

        /** The form that the scripts interpret: {@code @files}, {@code @profiles}, or the words. */
        String text() {
            return source == Source.WORDS
                    ? String.join(" ", words)
                    : "@" + source.name().toLowerCase(Locale.ROOT);
        }
    }

    enum Source {
        WORDS,
        FILES,
        PROFILES
    }

    /** Returns a command and all visible commands below it. */
    static List<CommandNode> tree(CommandSpec root) {
        List<CommandNode> nodes = new ArrayList<>();
        add(root, root.name(), nodes);
        return nodes;
    }

    private static void add(CommandSpec command, String path, List<CommandNode> nodes) {
        List<CommandSpec> children = command.subcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .filter(child -> !child.usageMessage().hidden())
                .toList();
        nodes.add(new CommandNode(
                path,
                children.stream()
                        .map(child -> new Subcommand(
                                child.name(), summary(child.usageMessage().description())))
                        .toList(),
                command.options().stream()
                        .filter(option -> !option.hidden())
                        .map(CommandNode::flag)
                        .toList(),
                command.positionalParameters().stream()
                        .findFirst()
                        .map(CommandNode::values)
                        .orElse(Values.NONE)));
        children.forEach(child -> add(child, path + " " + child.name(), nodes));
    }

    private static Flag flag(OptionSpec option) {
        return new Flag(
                List.of(option.names()),
                summary(option.description()),
                option.arity().min() == 0 ? Optional.empty() : Optional.of(values(option)));
    }

    private static Values values(ArgSpec argument) {
        if (argument instanceof OptionSpec option
                ? option.longestName().equals(ProfileSelection.OPTION)
                : argument.paramLabel().equals("profile")) {
            return new Values(Source.PROFILES, List.of());
        }
        Class<?> type = argument.auxiliaryTypes()[0];
        if (type == Path.class || argument.paramLabel().matches("(?i)file|dir|directory|path")) {
            return new Values(Source.FILES, List.of());
        }
        if (argument.paramLabel().matches("[\\w-]+(\\|[\\w-]+)+")) {
            return new Values(Source.WORDS, List.of(argument.paramLabel().split("\\|", -1)));
        }
        return type.isEnum() && argument.converters().length == 0
                ? new Values(
                        Source.WORDS,
                        Arrays.stream(type.getEnumConstants())
                                .map(constant -> constant.toString().toLowerCase(Locale.ROOT))
                                .toList())
                : Values.NONE;
    }

    /** Returns the first sentence of a description. */
    private static String summary(String[] description) {
        return description.length == 0 ? "" : description[0].replaceFirst("(?s)(\\.(\\s|$)|%n|\\n).*", "");
    }
}
