package io.millrace;

import io.millrace.cli.CommandRunner;
import io.millrace.cli.start.Restoration;
import io.millrace.cli.start.RunningNode;
import io.millrace.cli.start.StartRequest;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.RawArguments;
import io.millrace.cluster.hazelcast.DeserializationFilter;
import io.millrace.common.EmbeddedMessage;
import io.millrace.common.FileErrorMessages;
import io.millrace.common.ListenException;
import io.millrace.common.SystemClock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.ConfigException;
import io.millrace.common.config.ConfigSources;
import io.millrace.common.config.ExposedPasswordCheck;
import io.millrace.common.config.MisspelledVariables;
import io.millrace.common.text.UnescapedPathCheck;
import io.millrace.server.MillraceBroker;
import io.millrace.server.NodeRestore;
import io.millrace.server.SocketMemory;
import io.millrace.server.address.DnsCacheTtl;
import io.millrace.server.port.SecureListenerSetup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** The entry point of the fat jar. Passes the command line and a broker factory to {@link CommandRunner}. */
public final class Main {
    private Main() {}

    public static void main(String[] args) {
        System.exit(new CommandRunner(Console.system(), Main::startNode, Main::restoreNode, SystemClock.INSTANCE)
                .run(RawArguments.of(args)));
    }

    private static RunningNode startNode(StartRequest request) {
        DeserializationFilter.install(); // before anything can be received
        DnsCacheTtl.shorten(); // before any DNS lookup
        SocketMemory.useSharedPool(); // before any socket is opened
        MisspelledVariables.warning(System.getenv()).ifPresent(Console.system()::printErr);
        try {
            return MillraceBroker.start(config(request), SystemClock.INSTANCE, Main::halt);
        } catch (ConfigException misconfigured) {
            throw CommandFailure.usage(
                    String.valueOf(misconfigured.getMessage()).lines().toList());
        } catch (ListenException refused) {
            throw CommandFailure.failed(String.valueOf(refused.getMessage()), refused);
        } catch (IOException refused) {
            throw CommandFailure.failed(EmbeddedMessage.asSentence(FileErrorMessages.describe(refused)), refused);
        }
    }

    /** Exits without a clean shutdown, which would need heap. The next startup recovers as after a crash. */
    private static void halt(String reason) {
        try {
            Console.system().printErr(reason);
        } finally {
            Runtime.getRuntime().halt(ExitCode.FAILED);
        }
    }

    private static Restoration restoreNode(StartRequest request, String cluster) {
        try {
            return NodeRestore.plan(config(request), System.getenv(), cluster, SystemClock.INSTANCE);
        } catch (ConfigException misconfigured) {
            throw CommandFailure.usage(
                    String.valueOf(misconfigured.getMessage()).lines().toList());
        } catch (IOException unreadable) {
            throw CommandFailure.failed(EmbeddedMessage.asSentence(FileErrorMessages.describe(unreadable)), unreadable);
        }
    }

    /** In order of increasing precedence: machine size, file, environment, profile, command line. */
    private static BrokerConfig config(StartRequest request) throws ConfigException, IOException {
        ConfigSources sources = new ConfigSources();
        if (!request.dev()) {
            Runtime jvm = Runtime.getRuntime();
            sources.machineProfile(jvm.availableProcessors(), jvm.maxMemory());
        }
        Optional<Path> file = request.configFile();
        if (file.isPresent()) {
            sources.file(file.get());
            UnescapedPathCheck.warning(file.get()).ifPresent(Console.system()::printErr);
            ExposedPasswordCheck.warning(file.get()).ifPresent(Console.system()::printErr);
        }
        sources.environment(System.getenv());
        if (request.dev()) {
            sources.devProfile();
        }
        for (Map.Entry<String, String> setting : request.settings().entrySet()) {
            sources.set(setting.getKey(), setting.getValue());
        }
        if (request.listen().isPresent()) {
            SecureListenerSetup listening =
                    SecureListenerSetup.of(request.listen().get());
            for (Map.Entry<String, String> setting :
                    listening.prepare(sources.load(), SystemClock.INSTANCE).entrySet()) {
                sources.set(setting.getKey(), setting.getValue());
            }
        }
        return sources.load();
    }
}
