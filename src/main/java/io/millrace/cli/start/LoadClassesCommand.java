package io.millrace.cli.start;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.ExitCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Loads the classes of a standalone and a clustered broker by starting both kinds in this JVM, for {@code
 * bin/share-classes}. It also runs common commands, which load the classes that serve a broker's first requests. A JVM
 * with {@code -XX:AOTCacheOutput} then writes them all to one CDS archive. The brokers stop with the process.
 *
 * <p>The JVM loads all classes of an archive at startup, so commands have a smaller one. A second JVM writes it, which
 * runs only commands, against the standalone broker of the first.
 */
@Command(
        name = "load-classes",
        hidden = true,
        description = "Start brokers on free ports and exit when they are ready.")
public final class LoadClassesCommand implements Callable<Integer> {
    private static final int NODES = 3; // A cluster forms only once a majority of three brokers is up.
    private static final int TIMEOUT_SECONDS = 120;

    private static final Map<String, String> QUICK_GROUPS =
            Map.of("group.initial.rebalance.delay.ms", "0", "offsets.topic.num.partitions", "1");

    private final NodeStarter starter;
    private final ToIntFunction<String[]> commands;

    @Option(
            names = "--data",
            paramLabel = "dir",
            required = true,
            description = "Parent directory for the brokers' data directories.")
    private Path data = Path.of("");

    @Option(
            names = "--train",
            description = "Also send traffic to the brokers, for the method profiles of an AOT cache.")
    private boolean train;

    @Option(
            names = "--client-java",
            paramLabel = "word",
            description = "The command line of the second JVM, word by word.")
    private List<String> clientJava = List.of();

    @Option(
            names = "--connect",
            arity = "2",
            paramLabel = "host:port",
            description = "Only run commands, against these Kafka and HTTP addresses.")
    private List<String> connect = List.of();

    /** @param commands runs one command line in this JVM and returns its exit code */
    public LoadClassesCommand(NodeStarter starter, ToIntFunction<String[]> commands) {
        this.starter = starter;
        this.commands = commands;
    }

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException, TimeoutException {
        if (!connect.isEmpty()) {
            run(TrainingLoad.clientCommands(connect.get(0), connect.get(1), data));
            return ExitCode.OK;
        }
        try (RunningNode standalone = starter.start(request("alone", QUICK_GROUPS))) {
            runCommonCommands(standalone);
            if (!clientJava.isEmpty()) {
                runClientJava(standalone);
            }
            if (train) {
                trainKafka(standalone);
                trainHttp(standalone);
            }
        }
        List<String> addresses = freeAddresses(2 * NODES);
        List<CompletableFuture<RunningNode>> nodes = IntStream.range(0, NODES)
                .mapToObj(index -> start(index, addresses))
                .toList();
        CompletableFuture<?>[] all = nodes.toArray(CompletableFuture[]::new);
        (train ? CompletableFuture.allOf(all) : CompletableFuture.anyOf(all)).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        if (train) {
            trainKafka(nodes.get(0).get());
        }
        return ExitCode.OK;
    }

    private void runCommonCommands(RunningNode broker) {
        String kafka = " --bootstrap-server " + address(broker, "kafka");
        run(Stream.of(
                        "topic create sample" + kafka,
                        "produce sample record" + kafka,
                        "consume sample --group readers" + kafka,
                        "consume sample --filter offset==0" + kafka,
                        "topic describe sample" + kafka,
                        "group history readers --http " + address(broker, "http"))
                .map(line -> line.split(" ", -1))
                .toList());
    }

    /** A command that times out on a busy machine prints its error. The archive is then smaller, but still of use. */
    private void run(List<String[]> lines) {
        for (String[] line : lines) {
            if (commands.applyAsInt(line) != ExitCode.OK) {
                return;
            }
        }
    }

    /** If that JVM fails, it leaves no archive, and commands use that of the broker. */
    private void runClientJava(RunningNode broker) throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(clientJava);
        line.addAll(List.of(
                "load-classes",
                "--data",
                data.toString(),
                "--connect",
                address(broker, "kafka"),
                address(broker, "http")));
        new ProcessBuilder(line).inheritIO().start().waitFor();
    }

    private void trainKafka(RunningNode broker) {
        TrainingLoad.kafkaCommands(address(broker, "kafka")).forEach(this::train);
    }

    private void trainHttp(RunningNode broker) throws IOException, InterruptedException, ExecutionException {
        String kafka = " --bootstrap-server " + address(broker, "kafka");
        String http = address(broker, "http");
        TrainingLoad.runHttpQueue(http, "sample");
        TrainingLoad.runSearch(http, "batches");
        train("topic create exported --partitions 3" + kafka);
        TrainingLoad.runExport(http, "exported");
        train("queue create jobs --partitions 1 --yes --http " + http);
        train("topic create later -c schedule.target=jobs" + kafka);
        TrainingLoad.runFailedJobs(http, "later", "jobs");
    }

    private void train(String line) {
        if (commands.applyAsInt((line + " --timeout " + TIMEOUT_SECONDS).split(" ", -1)) != ExitCode.OK) {
            throw CommandFailure.failed("The training is incomplete, because '" + line + "' failed.");
        }
    }

    private static String address(RunningNode broker, String protocol) {
        return broker.addresses().stream()
                .map(line -> line.split(" ", -1))
                .filter(words -> words[0].equals(protocol))
                .findFirst()
                .orElseThrow()[1];
    }

    /** @param addresses those of the cluster ports, and then those of the Kafka ports */
    private CompletableFuture<RunningNode> start(int index, List<String> addresses) {
        String name = "node-" + (index + 1);
        StartRequest request = request(
                name,
                Map.of(
                        "node.id",
                        Integer.toString(index + 1),
                        "cluster",
                        String.join(",", addresses.subList(0, NODES)),
                        "listeners",
                        "PLAINTEXT://" + addresses.get(NODES + index),
                        "cluster.name",
                        "classes-" + addresses.get(0),
                        "cluster.listen",
                        addresses.get(index)));
        CompletableFuture<RunningNode> started = new CompletableFuture<>();
        Thread thread = new Thread(() -> started.completeAsync(() -> starter.start(request), Runnable::run), name);
        thread.setDaemon(true);
        thread.start();
        return started;
    }

    private StartRequest request(String name, Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(more);
        settings.putIfAbsent("listeners", "PLAINTEXT://127.0.0.1:0");
        settings.put("http.port", "0");
        settings.put("log.dirs", data.resolve(name).toString());
        return new StartRequest(Optional.empty(), settings, Optional.empty(), false, true);
    }

    private static List<String> freeAddresses(int count) throws IOException {
        List<ServerSocket> sockets = new ArrayList<>();
        try {
            for (int index = 0; index < count; index++) {
                sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
            }
            return sockets.stream()
                    .map(socket -> "127.0.0.1:" + socket.getLocalPort())
                    .collect(Collectors.toList());
        } finally {
            for (ServerSocket socket : sockets) {
                socket.close();
            }
        }
    }
}
