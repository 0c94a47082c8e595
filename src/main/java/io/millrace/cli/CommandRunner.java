package io.millrace.cli;

import io.millrace.cli.acl.AclCommand;
import io.millrace.cli.activity.ClientsCommand;
import io.millrace.cli.alert.AlertCommand;
import io.millrace.cli.bench.BenchCommand;
import io.millrace.cli.client.ClientConfigErrors;
import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.client.ClientWarmUp;
import io.millrace.cli.client.DisabledJmx;
import io.millrace.cli.client.OutageWarnings;
import io.millrace.cli.client.ProfileSelection;
import io.millrace.cli.client.ProfileStore;
import io.millrace.cli.client.StartPosition;
import io.millrace.cli.client.WaitPolicy;
import io.millrace.cli.cluster.ClusterCommand;
import io.millrace.cli.cluster.NodeCommand;
import io.millrace.cli.cluster.PartitionCommand;
import io.millrace.cli.completion.CompletionCommand;
import io.millrace.cli.debug.DebugCommand;
import io.millrace.cli.group.GroupCommand;
import io.millrace.cli.group.GroupSubcommand;
import io.millrace.cli.profile.ProfileCommand;
import io.millrace.cli.quota.QuotaCommand;
import io.millrace.cli.records.dump.DumpLogCommand;
import io.millrace.cli.role.RoleCommand;
import io.millrace.cli.start.DevClusterCommand;
import io.millrace.cli.start.LoadClassesCommand;
import io.millrace.cli.start.NodeStarter;
import io.millrace.cli.start.StartCommand;
import io.millrace.cli.terminal.ChangeRunner;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.CommandTree;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DurationText;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.InstantText;
import io.millrace.cli.terminal.PathText;
import io.millrace.cli.token.TokenCommand;
import io.millrace.cli.topic.TopicCommand;
import io.millrace.cli.topic.TopicSubcommand;
import io.millrace.cli.transaction.TransactionCommand;
import io.millrace.cli.user.UserCommand;
import io.millrace.common.Clock;
import io.millrace.common.logging.LogLevel;
import io.millrace.common.logging.LogSettings;
import io.millrace.common.text.NameSuggestions;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Runs one command line: finds the command, executes it, and turns any failure into an error message and an exit code.
 * Confined to the thread that calls {@link #run}.
 */
public final class CommandRunner {
    private final Console console;
    private final Clock clock;
    private final RootCommand root = new RootCommand();
    private final CommandTable commands = new CommandTable();
    private ProfileStore profiles = new ProfileStore(Map.of());
    private Optional<String> profileNote = Optional.empty();
    private Optional<Console> warningConsole = Optional.empty();
    private boolean ownsProcess;

    /** Creates a runner with the core commands and those that {@code moreCommands} adds. */
    public CommandRunner(CommandContext context, NodeStarter starter, Consumer<CommandTable> moreCommands) {
        this.console = context.console();
        this.clock = context.clock();
        commands.add("start", () -> new StartCommand(console, starter, context.configLoader(), clock));
        commands.add("dev-cluster", () -> new DevClusterCommand(console, clock));
        commands.add("cluster", () -> ClusterCommand.withSubcommands(console, clock, profiles));
        commands.add("broker", () -> NodeCommand.withSubcommands(console));
        commands.add("partition", () -> PartitionCommand.withSubcommands(console));
        commands.add(
                "topic",
                () -> TopicCommand.withSubcommands(
                        console, clock, context.extensions().get().all(TopicSubcommand.class)));
        commands.add("alert", () -> AlertCommand.withSubcommands(console));
        commands.add("clients", () -> new ClientsCommand(console, clock));
        commands.add("acl", () -> AclCommand.withSubcommands(console));
        commands.add("token", () -> TokenCommand.withSubcommands(console));
        commands.add("role", () -> RoleCommand.withSubcommands(console));
        commands.add("quota", () -> QuotaCommand.withSubcommands(console));
        commands.add("user", () -> UserCommand.withSubcommands(console));
        commands.add(
                "group",
                () -> GroupCommand.withSubcommands(
                        console, clock, context.extensions().get().all(GroupSubcommand.class)));
        commands.add("transaction", () -> TransactionCommand.withSubcommands(console, clock));
        commands.add("bench", () -> new BenchCommand(console, clock));
        commands.add("dump-log", () -> new DumpLogCommand(console));
        commands.add("debug", () -> DebugCommand.withSubcommands(console, clock));
        commands.add("profile", () -> ProfileCommand.withSubcommands(console, profiles));
        commands.add(
                "completion",
                () -> new CompletionCommand(console, () -> commandLine().getCommandSpec()));
        commands.add("help", () -> new HelpCommand(console, this::commandLine));
        commands.add("version", () -> new VersionCommand(console));
        commands.add(
                "load-classes",
                () -> new LoadClassesCommand(
                        starter, args -> withProfiles(Map.of()).run(args)));
        moreCommands.accept(commands);
    }

    /** Lets commands use the profiles that this environment locates. Until then, there are none. */
    public CommandRunner withProfiles(Map<String, String> environment) {
        profiles = new ProfileStore(environment);
        return this;
    }

    /** Lets commands print what they are waiting for. Until then, their output does not depend on how long they take. */
    public CommandRunner withOutageWarnings() {
        warningConsole = Optional.of(console);
        return this;
    }

    /** Lets commands start faster by means that affect the whole process, such as turning off JMX. */
    public CommandRunner owningProcess() {
        ownsProcess = true;
        return this;
    }

    /**
     * Runs the command in {@code args} and returns the exit code: 0 for success, 1 for failure, 2 for a usage error.
     */
    public int run(String... args) {
        boolean startsBroker = commandName(args).equals(Optional.of("start"));
        if (ownsProcess && !startsBroker) {
            ClientWarmUp.start();
        }
        LogLevel defaultLevel = startsBroker ? LogLevel.INFO : LogLevel.WARN;
        LogSettings.apply(logLevelOption(args).or(this::logLevelFromEnv).orElse(defaultLevel));
        int exitCode = commandLine(args).execute(args);
        console.flush();
        return console.writeFailure()
                .map(failure -> {
                    printError(
                            "Cannot write to standard output: " + failure.getMessage() + ". The output is incomplete.");
                    return ExitCode.FAILED;
                })
                .orElse(exitCode);
    }

    CommandLine commandLine(String... args) {
        CommandLine line = new CommandLine(root);
        // Register only the named command. Not loading the others saves startup time.
        Optional<String> named =
                List.of(args).equals(List.of("--version")) ? Optional.of("version") : commandName(args);
        List<String> after = Arrays.stream(args).skip(commandIndex(args) + 1L).toList();
        commands.forEach((name, factory) -> {
            if (named.isEmpty() || named.get().equals(name)) {
                Object command = factory.get();
                line.addSubcommand(
                        name,
                        command instanceof CommandTree tree
                                ? tree.build(named.isEmpty() ? List.of() : after)
                                : command);
            }
        });
        WaitPolicy.addOption(line);
        ChangeRunner.addJsonOption(line);
        line.registerConverter(Duration.class, DurationText::parse);
        line.registerConverter(Instant.class, text -> InstantText.past(text, clock.nowMs()));
        line.registerConverter(StartPosition.class, text -> StartPosition.parse(text, clock.nowMs()));
        line.registerConverter(Path.class, PathText::parse);
        line.setOut(console.helpWriter());
        line.setErr(console.usageErrorWriter());
        line.setExpandAtFiles(false); // Picocli would replace a value such as @ann with the words of that file.
        line.setUsageHelpAutoWidth(true);
        line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroups::render);
        line.setCaseInsensitiveEnumValuesAllowed(true);
        line.setExecutionStrategy(this::execute);
        line.setParameterExceptionHandler((e, ignored) -> handleUsageError(e));
        line.setExecutionExceptionHandler((e, failed, parsed) -> handleFailure(e, failed.getCommandSpec()));
        return line;
    }

    /** Returns the command name that follows any global options, or empty if there is no such command. */
    private Optional<String> commandName(String... args) {
        return Arrays.stream(args).skip(commandIndex(args)).findFirst().filter(commands::contains);
    }

    private static int commandIndex(String... args) {
        int index = 0;
        while (index < args.length && args[index].startsWith("-")) {
            index += args[index].equals("--log-level") || args[index].equals(ProfileSelection.OPTION) ? 2 : 1;
        }
        return index;
    }

    private int execute(ParseResult parsed) {
        boolean node = parsed.hasSubcommand()
                && "start".equals(parsed.subcommand().commandSpec().name());
        root.logLevel().ifPresent(LogSettings::apply);
        if (!node) { // The config loader reports those of a broker.
            DurationText.warnings(parsed).forEach(warning -> printError("Warning: " + warning));
        }
        List<CommandLine> levels = parsed.asCommandLineList();
        CommandSpec command = levels.get(levels.size() - 1).getCommandSpec();
        if (ownsProcess && clientOf(command).isPresent()) {
            DisabledJmx.install();
        }
        try {
            WaitPolicy.apply(command);
            profileNote = ProfileSelection.apply(parsed, profiles, console);
        } catch (CommandFailure unusable) {
            printError(unusable.message());
            return unusable.exitCode();
        }
        try (OutageWarnings warnings = new OutageWarnings(warningConsole)) {
            warnings.attachTo(command);
            int exitCode = ChangeRunner.run(command, console, () -> new CommandLine.RunLast().execute(parsed));
            clientOf(command).ifPresent(client -> client.outages().warnIfQuorumIsLost());
            return exitCode;
        } catch (LinkageError unusable) { // Picocli passes only exceptions to its handler.
            String message = ClientConfigErrors.explainPluginError(unusable).orElseThrow(() -> unusable);
            return handleFailure(CommandFailure.failed(message, unusable), parsed.commandSpec());
        }
    }

    /** Reads the level ahead of Picocli, because creating a command may create the first logger. */
    private static Optional<LogLevel> logLevelOption(String... args) {
        return Arrays.stream(args)
                .takeWhile(arg -> !arg.equals("--"))
                .flatMap(arg -> Arrays.stream(arg.split("=", 2)))
                .dropWhile(word -> !word.equals("--log-level"))
                .skip(1)
                .findFirst()
                .flatMap(LogLevel::of);
    }

    private Optional<LogLevel> logLevelFromEnv() {
        String name = System.getenv(LogSettings.LEVEL_VARIABLE);
        if (name == null) {
            return Optional.empty();
        }
        Optional<LogLevel> level = LogLevel.of(name);
        if (level.isEmpty()) {
            console.printErr("millrace: Ignoring invalid log level " + LogSettings.LEVEL_VARIABLE + "=" + name
                    + ". Valid levels: error, warn, info, debug, trace.");
        }
        return level;
    }

    private int handleUsageError(ParameterException e) {
        printError(usageMessage(e));
        intendedCommand(e)
                .ifPresentOrElse(
                        command -> console.printErr("Did you mean: " + command + "?"),
                        () -> UnmatchedArgumentException.printSuggestions(
                                e, e.getCommandLine().getErr()));
        console.printErr("Try '" + e.getCommandLine().getCommandSpec().qualifiedName() + " --help'.");
        return ExitCode.USAGE;
    }

    /** Picocli compares pairs of letters, which misses the typos in a short name. */
    private static Optional<String> intendedCommand(ParameterException e) {
        CommandSpec parent = e.getCommandLine().getCommandSpec();
        return e instanceof UnmatchedArgumentException unmatched && !unmatched.isUnknownOption()
                ? NameSuggestions.intended(
                                unmatched.getUnmatched().get(0),
                                parent.subcommands().keySet())
                        .map(name -> parent.qualifiedName() + " " + name)
                : Optional.empty();
    }

    /** Rewords Picocli's messages, which cite unhelpful argument indexes and in one case repeat a word. */
    private static String usageMessage(ParameterException e) {
        if (e instanceof UnmatchedArgumentException unmatched) {
            String first = unmatched.getUnmatched().get(0);
            CommandSpec command = e.getCommandLine().getCommandSpec();
            return unmatched.isUnknownOption()
                    ? "Unknown option " + first + "." + wrongPortHint(first, command)
                    : "Unexpected argument '" + first + "'." + expected(command);
        }
        return String.valueOf(e.getMessage()).replace("option option", "option");
    }

    /** Most commands connect to the Kafka port, but some use the HTTP port. */
    private static String wrongPortHint(String option, CommandSpec command) {
        if (option.matches("-b|--bootstrap-server(=.*)?") && command.findOption("--http") != null) {
            return " This command connects to a broker's HTTP port. Use --http host:port.";
        }
        return option.matches("--http(=.*)?") && command.findOption("--bootstrap-server") != null
                ? " This command connects to a broker's Kafka port. Use --bootstrap-server host:port."
                : "";
    }

    private static String expected(CommandSpec command) {
        if (!command.subcommands().isEmpty()) {
            return " Available commands: "
                    + String.join(", ", command.subcommands().keySet()) + ".";
        }
        String words = command.positionalParameters().stream()
                .map(PositionalParamSpec::paramLabel)
                .collect(Collectors.joining(" "));
        return words.isEmpty() ? " This command accepts only options." : " Expected arguments: " + words + ".";
    }

    private static Optional<ClientOptions> clientOf(CommandSpec command) {
        return command.mixins().values().stream()
                .map(CommandSpec::userObject)
                .filter(ClientOptions.class::isInstance)
                .map(ClientOptions.class::cast)
                .findFirst();
    }

    private int handleFailure(Exception e, CommandSpec command) {
        console.flush();
        Optional<ClientOptions> client = clientOf(command);
        Optional<String> outcome = client.flatMap(used -> used.sentChanges().outcomeAfter(e));
        CommandFailure general = ClientConfigErrors.explain(e, command);
        // If an outage explains a timeout, the general advice about connection settings does not apply.
        CommandFailure failure =
                client.flatMap(used -> used.outages().explain(e, general)).orElse(general);
        String first = failure.lines().get(0);
        printError(outcome.filter(sentence -> !first.contains(sentence))
                .map(sentence -> first + " " + sentence)
                .orElse(first));
        failure.lines().stream().skip(1).forEach(console::printErr);
        profileNote.ifPresent(console::printErr);
        if (root.debug()) {
            console.printStackTrace(e);
        }
        return failure.exitCode();
    }

    private void printError(String sentence) {
        console.printErr("millrace: " + sentence);
    }
}
