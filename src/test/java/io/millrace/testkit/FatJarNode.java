package io.millrace.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Our broker, as users run it: {@code java -jar target/millrace.jar start}. Owned by one test thread. */
public final class FatJarNode implements TestBroker {
    /** The options of {@code bin/millrace start --dev}. A test is too short to recover the compilation cost of C2. */
    static final List<String> JVM_OPTIONS =
            List.of("-Xmx256m", "-XX:MaxDirectMemorySize=128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

    public static final Path JAR = Path.of(System.getProperty("millrace.it.jar", "target/millrace.jar"))
            .toAbsolutePath();
    private static final Duration READY_PATIENCE = Duration.ofMinutes(10);

    private final Path home;
    private final NodePlace place;
    private final int port = FreePorts.next();
    private final int httpPort = FreePorts.next();
    private final Map<String, String> settings = new TreeMap<>();
    private Path jar = JAR;
    private List<String> jvmOptions = List.of();
    private Consumer<String> outputListener = line -> {};
    private @Nullable ChildProcess process;
    private double readySeconds;
    private boolean dev;

    /** A node that is not started yet; its data goes to {@code home/data}. */
    public FatJarNode(Path home, Map<String, String> settings) {
        this(home, NodePlace.LOOPBACK, settings);
    }

    /** A node that is not started yet and runs in a place of its own; its data goes to {@code home/data}. */
    public FatJarNode(Path home, NodePlace place, Map<String, String> settings) {
        this.home = home;
        this.place = place;
        this.settings.put("listeners", "PLAINTEXT://" + place.host() + ":" + port);
        this.settings.put("http.host", place.host());
        this.settings.put("http.port", Integer.toString(httpPort));
        this.settings.put("log.dirs", logDir().toString());
        this.settings.putAll(settings);
    }

    /** Runs the jar with any arguments, for commands other than a node that becomes ready. */
    public static ChildProcess run(Path directory, String... arguments) throws IOException {
        return run(JAR, List.of(), NodePlace.LOOPBACK, directory, line -> {}, arguments);
    }

    private static ChildProcess run(
            Path jar,
            List<String> jvmOptions,
            NodePlace place,
            Path directory,
            Consumer<String> listener,
            String... arguments)
            throws IOException {
        List<String> command = new ArrayList<>(place.commandPrefix());
        command.addAll(javaCommand(jar, jvmOptions));
        command.addAll(List.of(arguments));
        return ChildProcess.start(
                "millrace " + String.join(" ", arguments), command, directory, place.environment(), listener);
    }

    /** The command line that runs a jar, up to the jar's own arguments. */
    public static List<String> javaCommand(Path jar, List<String> jvmOptions) {
        if (!Files.exists(jar)) {
            throw new AssertionError(jar + " is missing: build it with mvn package");
        }
        List<String> command = new ArrayList<>();
        command.add(ChildProcess.java());
        command.addAll(JVM_OPTIONS);
        command.addAll(jvmOptions);
        command.addAll(SharedClasses.options());
        command.addAll(List.of("-jar", jar.toString()));
        return command;
    }

    /** Changes a setting from its next start on. */
    public void set(String key, String value) {
        settings.put(key, value);
    }

    /** What a setting is, where it was given one. */
    public String setting(String key) {
        return Objects.requireNonNull(settings.get(key), key);
    }

    /** Sets whether it has {@code --dev} from its next start on. */
    public void setDev(boolean dev) {
        this.dev = dev;
    }

    /** Runs another version from its next start on. */
    public void setJar(Path jar) {
        this.jar = jar;
    }

    /** Overrides the usual JVM options from its next start on. */
    public void setJvmOptions(String... options) {
        jvmOptions = List.of(options);
    }

    /** Passes each line of its output to a listener, from its next start on. */
    public void setOutputListener(Consumer<String> listener) {
        outputListener = listener;
    }

    /** The arguments of the start command, for tests in which it is expected to be refused. */
    public String[] startArguments() {
        List<String> arguments = new ArrayList<>(dev ? List.of("start", "--dev") : List.of("start"));
        settings.forEach((key, value) -> arguments.addAll(List.of("--set", key + "=" + value)));
        return arguments.toArray(String[]::new);
    }

    @Override
    public void start() throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        launch();
        awaitReady(READY_PATIENCE);
        readySeconds = (System.nanoTime() - startNanos) / 1e9;
    }

    /** Starts the process without waiting for it, for nodes that become ready only together. */
    public void launch() throws IOException {
        process = run(jar, jvmOptions, place, home, outputListener, startArguments());
    }

    public void awaitReady(Duration patience) throws InterruptedException {
        process().awaitLine(line -> line.contains(" ready in "), patience);
    }

    /** Time from exec to the ready line of the latest start. */
    public double readySeconds() {
        return readySeconds;
    }

    /** Whether its process was started and has not ended. */
    public boolean isRunning() {
        return process != null && process.isAlive();
    }

    @Override
    public ChildProcess process() {
        return Objects.requireNonNull(process, "not started");
    }

    /** A connection to this node and no other. */
    public WireClient wire() {
        return new WireClient(place.host(), port);
    }

    @Override
    public void addListener(String listener) {
        set("listeners", setting("listeners") + "," + listener);
    }

    @Override
    public int port() {
        return port;
    }

    /** Where it serves HTTP. */
    public String http() {
        return "http://" + place.host() + ":" + httpPort;
    }

    @Override
    public String bootstrap() {
        return place.host() + ":" + port;
    }

    @Override
    public Path logDir() {
        return home.resolve("data");
    }

    @Override
    public void close() {
        if (process != null) {
            process.close();
        }
    }
}
