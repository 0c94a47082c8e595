package io.millrace.feature.queues.cli;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.feature.queues.cli.process.Spawner;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a command for each job of a queue, until it is stopped. */
@Command(
        name = "work",
        showEndOfOptionsDelimiterInUsageHelp = true,
        description = {
            "Run a command for each job, with the job's value on its standard input. Exit code 0 completes the job. Any other releases it for a retry, with the code and an excerpt of the error output as the reason.",
            "The command gets JOB_ID, JOB_ATTEMPT, JOB_KEY and JOB_HEADERS in its environment. To survive the loss of a broker, list several in --http, separated by commas. To use an API token, set MILLRACE_TOKEN.",
            "  millrace queue work emails --concurrency 8 -- ./send.sh"
        })
final class QueueWorkCommand implements Callable<Integer> {
    private static final int MAX_CONCURRENCY = 256;

    private final Console console;

    @Mixin
    private JsonOption json = new JsonOption();

    @Mixin
    private NodeOptions http = new NodeOptions();

    @Mixin
    private QueueSelection queue = new QueueSelection();

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "command",
            description = "The program and its arguments. No shell interprets them.")
    private List<String> command = List.of();

    @Option(
            names = "--concurrency",
            paramLabel = "n",
            defaultValue = "1",
            description = "Number of jobs to run at a time. Default: ${DEFAULT-VALUE}.")
    private int concurrency;

    @Option(
            names = "--timeout",
            paramLabel = "duration",
            description =
                    "How long a job may run. It is then terminated, and the attempt has failed. Default: no limit.")
    private Optional<Duration> timeout = Optional.empty();

    @Option(
            names = "--stop-timeout",
            paramLabel = "duration",
            defaultValue = "20s",
            description =
                    "How long running jobs may continue after SIGTERM, SIGINT or SIGHUP. They are then terminated, and keep their attempt. Default: ${DEFAULT-VALUE}.")
    private Duration stopTimeout = Duration.ZERO;

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    QueueWorkCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (concurrency < 1 || concurrency > MAX_CONCURRENCY) {
            throw CommandFailure.usage("--concurrency must be between 1 and " + MAX_CONCURRENCY + ".");
        }
        if (timeout.filter(limit -> !limit.isPositive()).isPresent()) {
            throw CommandFailure.usage("--timeout must be positive. Omit it to let jobs run without a limit.");
        }
        Executables.problem(command.get(0), System.getenv("PATH")).ifPresent(problem -> {
            throw CommandFailure.usage("Cannot run " + command.get(0) + ": " + problem);
        });
        WorkerConnection connection = new WorkerConnection(console, http.httpClients());
        if (change.dryRun()) {
            requireQueue(connection);
            change.stopIfDryRun(
                    "Run " + command + " for each job of queue " + queue.name() + ", " + concurrency + " at a time.");
        }
        StopRequest stop = new StopRequest(stopTimeout);
        JobRunner runner = new JobRunner(Spawner.forThisProcess(), command, timeout, stop, console, !json.enabled());
        Worker worker = new Worker(console, json, connection, runner, stop);
        CountDownLatch ended = new CountDownLatch(1);
        Thread hook = new Thread(() -> stopOnSignal(stop, ended), "stop");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            worker.run(queue, concurrency);
        } finally {
            ended.countDown();
        }
        return ExitCode.OK;
    }

    private void requireQueue(WorkerConnection connection) throws InterruptedException {
        try {
            if (connection.findPath(queue).isEmpty()) {
                throw CommandFailure.failed("Cannot check queue " + queue.name() + ", because no broker is available.");
            }
        } catch (WorkerConnection.Rejected rejected) {
            throw CommandFailure.failed(String.valueOf(rejected.getMessage()), rejected);
        }
    }

    /** After a signal, the JVM would exit with 143 or 130 although the worker has stopped cleanly. */
    private void stopOnSignal(StopRequest stop, CountDownLatch ended) {
        if (ended.getCount() == 0) {
            return;
        }
        stop.onSignal();
        console.printErr("Stopping after the running jobs.");
        try {
            ended.await();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return;
        }
        stop.failure().ifPresent(failure -> console.printErr("millrace: " + failure.getMessage()));
        Runtime.getRuntime().halt(stop.failure().isEmpty() ? ExitCode.OK : ExitCode.FAILED);
    }
}
