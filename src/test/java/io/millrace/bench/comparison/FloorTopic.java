package io.millrace.bench.comparison;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** One process of {@code src/test/c/floor.c} for each replica. Together they stand for a cluster with one topic. */
final class FloorTopic extends Topic {
    static final String COLUMN = "Floor";

    private final List<InetSocketAddress> leaders;

    private FloorTopic(Cluster cluster, int port, int partitions) {
        super(cluster, "floor", partitions);
        leaders = Collections.nCopies(partitions, new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    }

    /** Starts the followers, and then the leader of all partitions. */
    static FloorTopic start(Disk disk, int partitions, int replicas) throws IOException, InterruptedException {
        Path home = Files.createTempDirectory(disk.directory(), "floor");
        List<String> ports = new ArrayList<>();
        List<ChildProcess> servers = new ArrayList<>();
        int port = 0;
        for (int replica = replicas; replica > 0; replica--) {
            port = FreePorts.next();
            List<String> command = new ArrayList<>(disk.commandPrefix(home));
            command.addAll(List.of(
                    disk.compile("floor", "-pthread").toString(),
                    Integer.toString(port),
                    Integer.toString(partitions)));
            command.addAll(replica == 1 ? ports : List.of());
            ChildProcess server = ChildProcess.start(
                    COLUMN, command, Files.createDirectory(home.resolve("replica-" + replica)), Map.of());
            server.awaitLine("listening"::equals, Await.PATIENCE);
            servers.add(server);
            ports.add(Integer.toString(port));
        }
        return new FloorTopic(
                new Cluster(COLUMN, "127.0.0.1:" + port, List.of(), home, Map.of(), servers), port, partitions);
    }

    @Override
    List<InetSocketAddress> leaders() {
        return leaders;
    }

    @Override
    long[] endOffsets() {
        try {
            long[] offsets = new long[leaders.size()];
            IoProbe.readLongs(cluster().home().resolve("replica-1/offsets")).get(offsets);
            return offsets;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Override
    public synchronized void close() {
        cluster().close();
    }
}
