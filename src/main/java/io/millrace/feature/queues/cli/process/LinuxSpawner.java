package io.millrace.feature.queues.cli.process;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Gives each command its own session and process group, which {@link ProcessBuilder} cannot, so that a signal for the worker's group
 * does not reach it. Arguments and variables do not depend on a locale. Thread-safe.
 */
final class LinuxSpawner implements Spawner {
    private static final Path ENVIRONMENT = Path.of("/proc/self/environ");

    /** Maps each byte to one character and back. */
    private static final Charset BYTES = StandardCharsets.ISO_8859_1;

    private final Libc libc = new Libc();
    private final Children children = new Children(libc);
    private final Watchdog watchdog = new Watchdog(command -> children.start(encode(command.stream()), List.of()));

    static boolean isSupported() {
        return "Linux".equals(System.getProperty("os.name"))
                && Set.of("amd64", "aarch64").contains(System.getProperty("os.arch"))
                && Files.isReadable(ENVIRONMENT);
    }

    @Override
    public ProcessTree spawn(List<String> command, Map<String, Optional<byte[]>> variables) throws IOException {
        List<byte[]> environment = environment(variables);
        long deaths = watchdog.deaths();
        try {
            return new Group(children.start(encode(command.stream()), environment), deaths);
        } catch (Libc.UnknownFormatException script) {
            // As with execvp, a script without an interpreter line is a shell script.
            Stream<String> viaShell =
                    Stream.concat(Stream.of(Watchdog.SHELL, "-c", "exec \"$0\" \"$@\""), command.stream());
            return new Group(children.start(encode(viaShell), environment), deaths);
        }
    }

    /** Reverses the decoding of the command line, which is read as UTF-8 if there is no locale. */
    private static List<byte[]> encode(Stream<String> words) {
        Charset locale = Charset.forName(System.getProperty("native.encoding"), StandardCharsets.UTF_8);
        return words.map(word -> word.getBytes(locale.newEncoder().canEncode(word) ? locale : StandardCharsets.UTF_8))
                .toList();
    }

    private static List<byte[]> environment(Map<String, Optional<byte[]>> variables) throws IOException {
        Stream<String> inherited = Stream.of(
                        Files.readString(ENVIRONMENT, BYTES).split("\0", -1))
                .filter(entry -> !entry.isEmpty() && !variables.containsKey(entry.split("=", 2)[0]));
        Stream<String> added = variables.entrySet().stream()
                .flatMap(variable ->
                        variable.getValue().map(value -> variable.getKey() + "=" + new String(value, BYTES)).stream());
        return Stream.concat(inherited, added)
                .map(entry -> entry.getBytes(BYTES))
                .toList();
    }

    private final class Group extends ProcessTree {
        private final Child leader;

        /** The descendants in other groups, as under {@code timeout}. They can no longer be found once their parent has ended. */
        private final Set<ProcessHandle> outside = new HashSet<>();

        Group(Child leader, long deathsAtStart) {
            super(leader, watchdog, -leader.pid(), deathsAtStart);
            this.leader = leader;
        }

        @Override
        public void terminate() {
            findOutside();
            libc.signalGroup(leader.pid(), Libc.SIGTERM);
            libc.signalGroup(leader.pid(), Libc.SIGCONT);
            outside.forEach(ProcessHandle::destroy);
        }

        @Override
        public void kill() {
            findOutside();
            libc.signalGroup(leader.pid(), Libc.SIGKILL);
            outside.forEach(ProcessHandle::destroyForcibly);
        }

        private void findOutside() {
            if (!leader.exit().isDone()) {
                ProcessHandle.of(leader.pid()).stream()
                        .flatMap(ProcessHandle::descendants)
                        .filter(process -> libc.groupOf(process.pid()) != leader.pid())
                        .forEach(outside::add);
            }
        }

        @Override
        public boolean isAlive() {
            return libc.signalGroup(leader.pid(), 0) || outside.stream().anyMatch(ProcessHandle::isAlive);
        }
    }
}
