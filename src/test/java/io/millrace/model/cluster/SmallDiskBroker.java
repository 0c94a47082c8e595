package io.millrace.model.cluster;

import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.SmallDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A standalone broker on a small disk of its own, which starts on first use. A shortage affects every topic, so a user holds its monitor. */
public final class SmallDiskBroker implements AutoCloseable {
    private static final int MEGABYTES = 96;

    private final Path mountPoint;
    private final FatJarNode node;
    private @Nullable SmallDisk disk;

    SmallDiskBroker(Path home, Map<String, String> configs) {
        mountPoint = home.resolve("disk");
        node = new FatJarNode(home, configs);
        node.set("log.dirs", mountPoint.resolve("data").toString());
    }

    public FatJarNode node() {
        return node;
    }

    /** Returns the disk, once the broker runs on it. */
    public synchronized SmallDisk start() throws IOException, InterruptedException {
        if (disk == null) {
            disk = SmallDisk.mount(Files.createDirectories(mountPoint), MEGABYTES);
            node.start();
        }
        return disk;
    }

    @Override
    public synchronized void close() {
        node.close();
        if (disk != null) {
            disk.close();
        }
    }
}
