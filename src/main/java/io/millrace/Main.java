package io.millrace;

import io.millrace.cli.start.RunningNode;
import io.millrace.cli.start.StartRequest;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.RawArguments;
import io.millrace.cluster.hazelcast.DeserializationFilter;
import io.millrace.common.ListenException;
import io.millrace.common.SystemClock;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.common.text.FileErrorMessages;
import io.millrace.server.BrokerConfigLoader;
import io.millrace.server.CommandWiring;
import io.millrace.server.MillraceBroker;
import io.millrace.server.NettyDefaults;
import io.millrace.server.address.DnsCacheTtl;
import io.millrace.server.config.ProcessEnvironment;
import io.millrace.server.config.StartupConfig;
import io.millrace.server.memory.EmergencyExit;
import java.io.IOException;
import java.util.Locale;

/** The entry point of the fat jar. Passes the command line and a broker factory to the command runner. */
public final class Main {
    private Main() {}

    public static void main(String[] args) {
        Locale.setDefault(
                Locale.ROOT); // for libraries: in Turkish, Vert.x turns the I of a header name into a dotless one
        NettyDefaults.apply();
        System.setProperty("picocli.disable.closures", "true"); // Looking for Groovy would open the jar.
        System.exit(CommandWiring.runner(Console.system(), Main::startNode, SystemClock.INSTANCE)
                .withProfiles(System.getenv())
                .withOutageWarnings()
                .owningProcess()
                .run(RawArguments.of(args)));
    }

    private static RunningNode startNode(StartRequest request) {
        DeserializationFilter.install(); // before anything can be received
        DnsCacheTtl.shorten(); // before any DNS lookup
        try {
            StartupConfig startup = new StartupConfig(ProcessEnvironment.ofThisProcess(Console.system()::printErr));
            return startup.attachTo(MillraceBroker.start(
                    BrokerConfigLoader.loadForStart(startup, request),
                    SystemClock.INSTANCE,
                    new EmergencyExit(ExitCode.FAILED)));
        } catch (ListenException refused) {
            throw CommandFailure.failed(String.valueOf(refused.getMessage()), refused);
        } catch (IOException refused) {
            throw CommandFailure.failed(EmbeddedMessage.asSentence(FileErrorMessages.describe(refused)), refused);
        }
    }
}
