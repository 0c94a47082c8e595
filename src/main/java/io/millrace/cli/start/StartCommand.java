package io.millrace.cli.start;

import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.common.Clock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.key.AccessKeys;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Runs a broker in this process until SIGTERM or Ctrl-C, which shut it down cleanly with exit code 0. The ready line
 * goes to {@code out} and the log to {@code err}.
 */
@Command(
        name = "start",
        description = {
            "Start a broker.",
            "Configuration sources, from lowest to highest precedence: defaults, the --config file,"
                    + " environment variables (MILLRACE_LOG_DIRS sets log.dirs), and --set."
        })
public final class StartCommand implements Callable<Integer> {
    private static final Logger log = LoggerFactory.getLogger(StartCommand.class);

    private final Console console;
    private final NodeStarter starter;
    private final Function<StartRequest, BrokerConfig> configLoader;
    private final Clock clock;

    @Option(
            names = "--set",
            paramLabel = "key=value",
            description = "Set a broker config. Repeatable. See conf/millrace.properties for all configs.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(names = "--config", paramLabel = "file", description = "Broker properties file.")
    private Optional<Path> configFile = Optional.empty();

    @Option(names = "--data", paramLabel = "dir", description = "Data directory. Shorthand for --set log.dirs=dir.")
    private Optional<Path> dataDirectory = Optional.empty();

    @Option(
            names = "--node-id",
            paramLabel = "id",
            description = "Node ID of this broker. Shorthand for --set node.id=id.")
    private Optional<Integer> nodeId = Optional.empty();

    @Option(
            names = "--cluster",
            paramLabel = "host:port,...",
            description = "Join the cluster whose brokers use these cluster addresses. Shorthand for --set cluster=...")
    private Optional<String> cluster = Optional.empty();

    @Option(
            names = "--listen",
            paramLabel = "address",
            description = "Accept remote connections on this address, such as 0.0.0.0 for all interfaces. Enables TLS,"
                    + " authentication and ACLs, with credentials generated on the first start. By default, only local"
                    + " connections are accepted.")
    private Optional<String> listen = Optional.empty();

    @Option(names = "--acls", description = "Enforce ACLs, as --listen does. Without --listen, also set super.users.")
    private boolean acls;

    @Option(
            names = "--apply",
            paramLabel = "file",
            description = "Create and update the topics, configs, users, ACLs, quotas and schemas of this YAML file."
                    + " Shorthand for --set apply=file. You can also set the environment variable MILLRACE_APPLY.")
    private Optional<Path> resourceFile = Optional.empty();

    @Option(
            names = "--dev",
            description =
                    "Use the development profile, which creates topics on first use and does not keep deleted ones."
                            + " Enables 'millrace testing', which can delete all data.")
    private boolean dev;

    @Option(
            names = "--stop-when-ready",
            hidden = true,
            description = "Shut down cleanly as soon as the broker is ready. Useful for testing a configuration.")
    private boolean stopWhenReady;

    @Option(
            names = "--on-leash",
            paramLabel = "dir",
            hidden = true,
            description = "Exit and delete this directory when standard input is closed. For brokers started by tests.")
    private Optional<Path> leash = Optional.empty();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    public StartCommand(
            Console console, NodeStarter starter, Function<StartRequest, BrokerConfig> configLoader, Clock clock) {
        this.configLoader = configLoader;
        this.console = console;
        this.starter = starter;
        this.clock = clock;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (change.dryRun()) {
            // Loading with --listen would generate the credentials.
            BrokerConfig config =
                    configLoader.apply(new StartRequest(configFile, request().settings(), dev));
            change.stopIfDryRun("Start broker " + config.nodeId() + " with its data in " + config.logDirs()
                    + ". Its ports, keystores and data were not checked.");
        }
        Thread.setDefaultUncaughtExceptionHandler(StartCommand::onUncaught);
        leash.ifPresent(directory -> ParentProcessWatcher.attach(System.in, directory));
        StartRequest request = request();
        long beganMs = ManagementFactory.getRuntimeMXBean().getStartTime();
        if (stopWhenReady) {
            try (RunningNode node = starter.start(request)) {
                BrokerSupervisor.printReady(console, json, node, clock.nowMs() - beganMs);
            }
            return ExitCode.OK;
        }
        BrokerSupervisor keeper = new BrokerSupervisor(console, json, () -> starter.start(request), clock);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> shutdown(keeper), "shutdown"));
        try {
            return keeper.run(beganMs); // Normally the shutdown hook exits the process.
        } catch (Error broken) {
            // The threads of a half-started broker would keep the process alive and in the cluster.
            log.error("Exiting after a fatal error: the installation is corrupt or the JVM is out of memory", broken);
            System.exit(ExitCode.FAILED);
            throw broken;
        }
    }

    /**
     * Logs no error for two harmless cases. Hazelcast loses and replaces threads when members leave while it
     * inspects them. Vert.x delivers replies to verticles whose worker has stopped, because a stopping broker does not
     * wait for them.
     */
    private static void onUncaught(Thread thread, Throwable thrown) {
        if (thread.getName().startsWith("hz.")) {
            log.warn("Hazelcast thread {} terminated: {}", thread.getName(), thrown.toString());
        } else if (thrown instanceof RejectedExecutionException) {
            log.debug("Thread {} submitted a task to a stopped component: {}", thread.getName(), thrown.getMessage());
        } else {
            log.error("Uncaught exception in thread {}", thread.getName(), thrown);
        }
    }

    StartRequest request() {
        Map<String, String> merged = new LinkedHashMap<>(settings);
        dataDirectory.ifPresent(directory -> applyShorthand(merged, "--data", "log.dirs", directory.toString()));
        nodeId.ifPresent(number -> applyShorthand(merged, "--node-id", "node.id", number.toString()));
        cluster.ifPresent(addresses -> applyShorthand(merged, "--cluster", "cluster", addresses));
        resourceFile.ifPresent(file -> applyShorthand(merged, "--apply", "apply", file.toString()));
        if (acls) {
            applyShorthand(merged, "--acls", "authorizer.class.name", AccessKeys.STANDARD_AUTHORIZER);
        }
        if (listen.isPresent() && merged.containsKey("listeners")) {
            throw CommandFailure.usage("--listen and --set listeners cannot be used together.");
        }
        return new StartRequest(configFile, merged, listen, dev, dev || leash.isPresent());
    }

    /** Adds the config that an option stands for, unless it is also set directly. */
    public static void applyShorthand(Map<String, String> settings, String option, String key, String value) {
        if (settings.putIfAbsent(key, value) != null) {
            throw CommandFailure.usage(option + " is shorthand for --set " + key + ". Specify only one of them.");
        }
    }

    private static void shutdown(BrokerSupervisor keeper) {
        Optional<Integer> exitCode = Optional.of(ExitCode.FAILED);
        try {
            exitCode = keeper.shutdown();
        } finally {
            // After a signal the JVM would exit with 128 + the signal number, but a requested clean shutdown is a
            // success.
            exitCode.ifPresent(Runtime.getRuntime()::halt);
        }
    }
}
