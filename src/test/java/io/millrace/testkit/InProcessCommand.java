package io.millrace.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.millrace.cli.start.NodeStarter;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.common.SystemClock;
import io.millrace.server.CommandWiring;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A {@code millrace} command on a thread of the test's JVM, which saves the startup of a JVM. It has its own standard streams and exit
 * code, but shares the working directory, the environment and the log with the test, and cannot receive signals. A test that depends on
 * any of those, or that starts a broker, uses {@link FatJarNode#run}.
 */
public final class InProcessCommand extends Process {
    private static final NodeStarter NO_BROKER = request -> {
        throw new AssertionError("A broker needs a process of its own. Use FatJarNode.run.");
    };

    private final Pipe stdin = Pipe.open();
    private final Pipe stdout = Pipe.open();
    private final Pipe stderr = Pipe.open();
    private final Thread thread;
    private volatile int exitCode = ExitCode.FAILED;

    private InProcessCommand(String name, String[] arguments) throws IOException {
        thread = new Thread(() -> execute(arguments), name);
        thread.setDaemon(true);
    }

    /** Starts a command. Closing the result interrupts the command if it is still running. */
    public static ChildProcess run(String... arguments) throws IOException {
        String name = "millrace " + String.join(" ", arguments);
        InProcessCommand command = new InProcessCommand(name, arguments.clone());
        command.thread.start();
        return ChildProcess.of(name, command);
    }

    private void execute(String[] arguments) {
        try (PrintStream out = printer(stdout);
                PrintStream err = printer(stderr)) {
            Console console = new Console(Channels.newInputStream(stdin.source()), out, err, false);
            try {
                exitCode = CommandWiring.runner(console, NO_BROKER, SystemClock.INSTANCE)
                        .run(arguments);
            } catch (RuntimeException | Error uncaught) {
                uncaught.printStackTrace(err); // As the JVM does for its main thread.
            }
        }
    }

    private static PrintStream printer(Pipe pipe) {
        return new PrintStream(Channels.newOutputStream(pipe.sink()), false, UTF_8);
    }

    @Override
    public OutputStream getOutputStream() {
        return Channels.newOutputStream(stdin.sink());
    }

    @Override
    public InputStream getInputStream() {
        return Channels.newInputStream(stdout.source());
    }

    @Override
    public InputStream getErrorStream() {
        return Channels.newInputStream(stderr.source());
    }

    @Override
    public int waitFor() throws InterruptedException {
        thread.join();
        return exitCode;
    }

    @Override
    public boolean waitFor(long timeout, TimeUnit unit) throws InterruptedException {
        unit.timedJoin(thread, timeout);
        return !thread.isAlive();
    }

    @Override
    public int exitValue() {
        if (thread.isAlive()) {
            throw new IllegalThreadStateException(thread.getName() + " is still running");
        }
        return exitCode;
    }

    @Override
    public void destroy() {
        thread.interrupt();
        try {
            stdin.sink().close();
            stdin.source().close();
        } catch (IOException failure) {
            throw new AssertionError("cannot close the input of " + thread.getName(), failure);
        }
    }

    @Override
    public Stream<ProcessHandle> descendants() {
        return Stream.empty();
    }
}
