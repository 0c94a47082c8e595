package io.millrace.cli.start;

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
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Loads the classes of a standalone and a clustered broker by starting both kinds in this JVM, for {@code
 * bin/share-classes}. A JVM with {@code -XX:ArchiveClassesAtExit} then writes them to one CDS archive. The brokers stop
 * with the process.
 */
@Command(
        name = "load-classes",
        hidden = true,
        description = "Start brokers on free ports and exit when they are ready.")
public final class LoadClassesCommand implements Callable<Integer> {
    private static final int NODES = 3; // A cluster forms only once a majority of three brokers is up.
    private static final int TIMEOUT_SECONDS = 120;

    private final NodeStarter starter;

    @Option(
            names = "--data",
            paramLabel = "dir",
            required = true,
            description = "Parent directory for the brokers' data directories.")
    private Path data = Path.of("");

    public LoadClassesCommand(NodeStarter starter) {
        this.starter = starter;
    }

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException, TimeoutException {
        starter.start(request("alone", Map.of())).close();
        List<String> addresses = freeAddresses();
        CompletableFuture<?>[] nodes = new CompletableFuture<?>[NODES];
        for (int index = 0; index < NODES; index++) {
            nodes[index] = start(index, addresses);
        }
        CompletableFuture.anyOf(nodes).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        return ExitCode.OK;
    }

    private CompletableFuture<RunningNode> start(int index, List<String> addresses) {
        String name = "node-" + (index + 1);
        StartRequest request = request(
                name,
                Map.of(
                        "node.id", Integer.toString(index + 1),
                        "cluster", String.join(",", addresses),
                        "cluster.name", "classes-" + addresses.get(0),
                        "cluster.listen", addresses.get(index)));
        CompletableFuture<RunningNode> started = new CompletableFuture<>();
        Thread thread = new Thread(() -> started.completeAsync(() -> starter.start(request), Runnable::run), name);
        thread.setDaemon(true);
        thread.start();
        return started;
    }

    private StartRequest request(String name, Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(more);
        settings.put("listeners", "PLAINTEXT://127.0.0.1:0");
        settings.put("http.port", "0");
        settings.put("log.dirs", data.resolve(name).toString());
        return new StartRequest(Optional.empty(), settings, false);
    }

    private static List<String> freeAddresses() throws IOException {
        List<ServerSocket> sockets = new ArrayList<>();
        try {
            for (int index = 0; index < NODES; index++) {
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
