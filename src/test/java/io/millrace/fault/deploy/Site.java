package io.millrace.fault.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cli.client.ProfileStore;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.MarkdownPage;
import io.millrace.testkit.NetworkNamespaces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The machines mr1.example to mr5.example and an administrator's computer, each in its own network. Owned by one test thread. */
final class Site implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(4);
    private static final int COMPUTER = 6;

    /** On a busy test machine, the start of a command's JVM can take longer than its default timeout. */
    private static final String LONG_TIMEOUT =
            "case $1$2 in topic*|user*|acl*|config*|produce*|consume*|clustercheck) set -- \"$@\" --timeout 180;; esac; ";

    private final Path home;
    private final NetworkNamespaces networks;
    private final Map<Integer, ChildProcess> brokers = new HashMap<>();
    private int polled;

    Site(Path home) throws IOException, InterruptedException {
        this.home = home;
        this.networks = NetworkNamespaces.create(COMPUTER);
        Map<String, String> addresses = new HashMap<>();
        for (int machine = 1; machine < COMPUTER; machine++) {
            addresses.put(host(machine), networks.place(machine).host());
        }
        for (int machine = 1; machine <= COMPUTER; machine++) {
            Map<String, String> known = new HashMap<>(addresses);
            known.put(host(machine), "127.0.1.1"); // As on Debian.
            networks.names(machine, known);
        }
    }

    private static String host(int machine) {
        return "mr" + machine + ".example";
    }

    /** Runs commands on the administrator's computer, and returns the ended shell. */
    ChildProcess attempt(String commands) throws IOException, InterruptedException {
        ChildProcess shell = shell(COMPUTER, home, commands, Map.of());
        shell.feed(new byte[0]);
        shell.awaitExit(PATIENCE);
        return shell;
    }

    /** Like {@link #attempt}, for commands that must succeed. Returns their output. */
    String run(String commands) throws IOException, InterruptedException {
        try (ChildProcess shell = attempt(commands)) {
            assertThat(shell.awaitExit(PATIENCE)).as(shell::story).isZero();
            return shell.stdout();
        }
    }

    /** Selects the machine that {@link #checklist} asks. */
    void poll(int machine) {
        polled = machine;
    }

    /** Uses curl, because a JVM for each poll would starve the brokers. */
    String checklist() throws IOException, InterruptedException {
        return run("""
                password=$(sed -n 's/.*password="\\(.*\\)";/\\1/p' profiles/production.properties)
                curl -sSf -m 30 --cacert production/ca.pem -u "admin:$password" https://%s:8080/admin/checklist""".formatted(host(polled)));
    }

    private ChildProcess shell(int machine, Path directory, String commands, Map<String, String> variables)
            throws IOException {
        List<String> command = new ArrayList<>(networks.place(machine).commandPrefix());
        String java = FatJarNode.javaCommand(FatJarNode.JAR, List.of()).stream()
                .map(word -> "'" + word + "'")
                .collect(Collectors.joining(" "));
        String launch = machine == COMPUTER ? LONG_TIMEOUT + java : "exec " + java;
        command.addAll(List.of("bash", "-ec", "millrace() { " + launch + " \"$@\"; }\n" + commands));
        Map<String, String> environment = new HashMap<>(variables);
        environment.put(
                ProfileStore.DIRECTORY_VARIABLE, home.resolve("profiles").toString());
        return ChildProcess.start(commands, command, directory, environment);
    }

    Path data(int machine) {
        return home.resolve("machine-" + machine).resolve("data");
    }

    /** Copies the machines' directories to them, and starts or restarts their brokers. */
    void install(int... machines) throws IOException, InterruptedException {
        for (int machine : machines) {
            launch(machine, "", "--data " + data(machine), Map.of());
        }
        for (int machine : machines) {
            awaitReady(machine);
        }
    }

    /** @param before shell commands that precede the start */
    void launch(int machine, String before, String options, Map<String, String> variables)
            throws IOException, InterruptedException {
        ChildProcess running = brokers.remove(machine);
        if (running != null) {
            assertThat(running.terminate(PATIENCE)).as(running::story).isZero();
        }
        Path disk = home.resolve("machine-" + machine);
        Path copy = Files.createDirectories(disk.resolve("etc"));
        try (Stream<Path> files = Files.list(home.resolve("production").resolve(host(machine)))) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        brokers.put(
                machine,
                shell(
                        machine,
                        disk,
                        before + "\nmillrace start --config etc/millrace.properties " + options,
                        variables));
    }

    void awaitReady(int machine) throws InterruptedException {
        Objects.requireNonNull(brokers.get(machine)).awaitLine(line -> line.contains(" ready in "), PATIENCE);
    }

    /** The machine dies without closing its connections. */
    void destroy(int machine) throws IOException, InterruptedException {
        for (int other = 1; other <= COMPUTER; other++) {
            if (other != machine) {
                networks.cut(machine, other);
            }
        }
        Objects.requireNonNull(brokers.remove(machine)).kill();
    }

    void reconnect(int machine) throws IOException, InterruptedException {
        for (int other = 1; other <= COMPUTER; other++) {
            if (other != machine) {
                networks.mend(machine, other);
            }
        }
    }

    @Override
    public void close() {
        brokers.values().forEach(ChildProcess::close);
        networks.close();
    }

    /** Returns the commands of the first example in the manual's page that contains this text. */
    static String example(String containing) throws Exception {
        return MarkdownPage.read(Path.of("docs/guides/deploy.md")).examples().stream()
                .map(MarkdownPage.Example::commands)
                .filter(commands -> commands.contains(containing))
                .findFirst()
                .orElseThrow();
    }
}
