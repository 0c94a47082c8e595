package io.millrace.testkit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** An object store that speaks S3, as a process of its own on loopback; its objects are files. Owned by one test thread. */
public final class StoreServer implements AutoCloseable {
    public static final String ACCESS_KEY = "tester";
    public static final String SECRET_KEY = "only for tests";
    public static final String BUCKET = "records";

    private static final Duration START_PATIENCE = Duration.ofMinutes(3);
    private static final String LOGGING = """
            <configuration>
              <appender name="OUT" class="ch.qos.logback.core.ConsoleAppender"><encoder><pattern>%msg%n</pattern></encoder></appender>
              <root level="WARN"><appender-ref ref="OUT"/></root>
            </configuration>
            """;

    private final Path home;
    private final int port = FreePorts.next();
    private @Nullable ChildProcess process;

    /** A store that is not started yet; it keeps everything in {@code home}. */
    public StoreServer(Path home) {
        this.home = home;
    }

    public int port() {
        return port;
    }

    public String url() {
        return "http://127.0.0.1:" + port;
    }

    /** Starts it with an empty bucket, or with what it had, and waits until it answers. */
    public void start() throws IOException {
        Path objects = Files.createDirectories(home.resolve("objects"));
        Files.createDirectories(objects.resolve(BUCKET));
        Path settings = Files.writeString(
                home.resolve("store.properties"),
                Map.of(
                                "s3proxy.endpoint",
                                url(),
                                "s3proxy.authorization",
                                "aws-v4",
                                "s3proxy.identity",
                                ACCESS_KEY,
                                "s3proxy.credential",
                                SECRET_KEY,
                                "jclouds.provider",
                                "filesystem-nio2",
                                "jclouds.filesystem.basedir",
                                objects.toString())
                        .entrySet()
                        .stream()
                        .map(setting -> setting.getKey() + "=" + setting.getValue())
                        .collect(Collectors.joining("\n")));
        Path logging = Files.writeString(home.resolve("logback.xml"), LOGGING);
        List<String> command = ChildProcess.smallJvm(
                "-Xmx160m",
                "-Dlogback.configurationFile=" + logging,
                "-cp",
                PeerClasspath.of("s3proxy").toString(),
                "org.gaul.s3proxy.Main",
                "--properties",
                settings.toString());
        process = ChildProcess.start("object store", command);
        Await.until("the object store listens", START_PATIENCE, this::listens);
    }

    private boolean listens() throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        }
    }

    /** Paths of all objects in the bucket, which are their keys. */
    public List<String> keys() throws IOException {
        Path bucket = home.resolve("objects").resolve(BUCKET);
        SortedSet<String> keys = new TreeSet<>();
        Files.walkFileTree(bucket, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                keys.add(bucket.relativize(file).toString());
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                return failure instanceof NoSuchFileException // A node has deleted it meanwhile.
                        ? FileVisitResult.CONTINUE
                        : super.visitFileFailed(file, failure);
            }
        });
        return List.copyOf(keys);
    }

    /** The file of an object, for tests that damage or delete it. */
    public Path object(String key) {
        return home.resolve("objects").resolve(BUCKET).resolve(key);
    }

    /** What a node needs to know of it; {@code url} is its own or that of something in front of it. */
    public static Map<String, String> settings(String url) {
        return Map.of(
                "remote.log.storage.system.enable", "true",
                "remote.store.endpoint", url,
                "remote.store.bucket", BUCKET,
                "remote.store.access.key", ACCESS_KEY,
                "remote.store.secret.key", SECRET_KEY);
    }

    @Override
    public void close() {
        if (process != null) {
            process.close();
            process = null;
        }
    }
}
