package io.millrace.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.file.PrimaryLogDirectory;
import io.millrace.testkit.Await;
import io.millrace.testkit.FatJarNode;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Flips one bit in a file of a broker that is down. If the broker then does not start, applies the manual's remedy. Stateless. */
final class FlippedBits {
    private static final int WAL_PAGE_BYTES = 4_096;
    private static final int WAL_HEADER_BYTES = 24;

    /** Only in this many bytes at the end of the metadata log may a flipped bit pass for a torn write. */
    private static final int LAST_COMMIT_BYTES = 16 << 10;

    private FlippedBits() {}

    /** @param mayBeTorn whether it is the last write to its file, whose corruption looks like a crash during that write */
    private record WalFrame(Path file, int position, int sizeBytes, boolean mayBeTorn) {}

    /** Corrupts a segment, a metadata log and a write-ahead log, each after the cluster has recovered from the last. */
    static Fault inEachKindOfFile() {
        return new Fault("bits flipped", Duration.ZERO, Duration.ofSeconds(15), (cluster, random) -> {
            DiskFaults.flippedBit().strike().on(cluster, random).apply();
            cluster.awaitFullIsr();
            inMetadataLog(cluster, random).apply();
            cluster.awaitFullIsr();
            return inWal(cluster, random);
        });
    }

    private static Fault.Remedy inMetadataLog(FaultCluster cluster, RandomGenerator random) throws Exception {
        int node = killAny(cluster, random);
        Path file = cluster.logDirs(node).get(0).resolve(PrimaryLogDirectory.METADATA_LOG);
        byte[] bytes = Files.readAllBytes(file);
        int end = bytes.length;
        while (bytes[end - 1] == 0) {
            end--; // Preallocated space.
        }
        boolean mayBeTorn = flip(file, 0, end, random) >= end - LAST_COMMIT_BYTES;
        return () -> restart(cluster, node, file, mayBeTorn, List.of(file));
    }

    private static Fault.Remedy inWal(FaultCluster cluster, RandomGenerator random) throws Exception {
        int node = killAny(cluster, random);
        List<WalFrame> frames = new ArrayList<>();
        for (Path directory : cluster.logDirs(node)) {
            for (Path file : walFiles(directory)) {
                frames.addAll(framesOf(file));
            }
        }
        assertThat(frames).as("the write-ahead log of broker %d", node).isNotEmpty();
        WalFrame frame = frames.get(random.nextInt(frames.size()));
        flip(frame.file(), frame.position(), frame.sizeBytes(), random);
        List<Path> files = walFiles(frame.file().getParent());
        return () -> restart(cluster, node, frame.file(), frame.mayBeTorn(), files);
    }

    private static int killAny(FaultCluster cluster, RandomGenerator random) throws InterruptedException {
        int node = cluster.shuffledNodeIds(random).get(0);
        cluster.node(node).kill();
        return node;
    }

    private static List<Path> walFiles(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.getFileName().toString().matches("millrace-wal\\.\\d+"))
                    .sorted()
                    .toList();
        }
    }

    /** Returns the header and the frames that carry its nonce. The rest of the file is left from earlier uses. */
    private static List<WalFrame> framesOf(Path file) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
        if (bytes.limit() < WAL_PAGE_BYTES || bytes.getLong(0) == 0) {
            return new ArrayList<>();
        }
        List<WalFrame> frames = new ArrayList<>(List.of(new WalFrame(file, 0, WAL_HEADER_BYTES, false)));
        for (int at = WAL_PAGE_BYTES; isFrame(bytes, at); ) {
            int sizeBytes = bytes.getInt(at + 4);
            int next = at + ((sizeBytes + WAL_PAGE_BYTES - 1) & -WAL_PAGE_BYTES);
            frames.add(new WalFrame(file, at, sizeBytes, !isFrame(bytes, next)));
            at = next;
        }
        return frames;
    }

    private static boolean isFrame(ByteBuffer file, int at) {
        return at + WAL_PAGE_BYTES <= file.limit() && file.getLong(at + 8) == file.getLong(16);
    }

    /** Flips a random bit in a range of a file, and returns its position. */
    static long flip(Path path, long from, long sizeBytes, RandomGenerator random) throws IOException {
        long position = from + random.nextLong(sizeBytes);
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.seek(position);
            int value = file.read();
            file.seek(position);
            file.write(value ^ (1 << random.nextInt(Byte.SIZE)));
        }
        System.out.printf("flipped a bit in byte %s of %s%n", position, path);
        return position;
    }

    /** The broker must exit and name the corrupt file, and must start once {@code discarded} are gone. */
    private static void restart(FaultCluster cluster, int id, Path corrupt, boolean mayBeTorn, List<Path> discarded)
            throws Exception {
        FatJarNode node = cluster.launch(id);
        Await.until(
                "broker " + id + " has started or exited",
                FaultCluster.PATIENCE,
                () -> !node.isRunning() || node.process().stdout().contains(" ready in "));
        if (node.isRunning()) {
            assertThat(mayBeTorn)
                    .as("broker %d may start with the corrupt %s", id, corrupt)
                    .isTrue();
            return;
        }
        assertThat(node.process().awaitExit(FaultCluster.PATIENCE)).isNotZero();
        // The last frame of a WAL file is missed only in the next file.
        assertThat(node.story()).contains((mayBeTorn ? corrupt.getParent() : corrupt).toString());
        for (Path file : discarded) {
            Files.delete(file);
        }
        cluster.start(id);
    }
}
