package io.millrace.feature.queues.cli.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Starts commands with {@link ProcessBuilder}, so they share the worker's process group, and Ctrl-C reaches them. Thread-safe. */
final class PortableSpawner implements Spawner {
    private final Watchdog watchdog = new Watchdog(command -> child(new ProcessBuilder(command).start()));

    @Override
    public ProcessTree spawn(List<String> command, Map<String, Optional<byte[]>> variables) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command);
        variables.forEach((name, value) -> value.ifPresentOrElse(
                bytes -> builder.environment().put(name, new String(bytes, StandardCharsets.UTF_8)),
                () -> builder.environment().remove(name)));
        long deaths = watchdog.deaths();
        return new Descendants(builder.start(), deaths);
    }

    private static Child child(Process process) {
        return new Child(
                (int) process.pid(),
                process.getOutputStream(),
                process.getInputStream(),
                process.getErrorStream(),
                process.onExit().thenApply(ended -> new ExitStatus(ended.exitValue(), 0)));
    }

    private final class Descendants extends ProcessTree {
        /** A descendant can no longer be found once its parent has ended. */
        private final Set<ProcessHandle> known = new HashSet<>();

        Descendants(Process process, long deathsAtStart) {
            super(child(process), watchdog, (int) process.pid(), deathsAtStart);
            known.add(process.toHandle());
        }

        @Override
        public void terminate() {
            processes().forEach(ProcessHandle::destroy);
        }

        @Override
        public void kill() {
            processes().forEach(ProcessHandle::destroyForcibly);
        }

        private Set<ProcessHandle> processes() {
            known.addAll(known.stream().flatMap(ProcessHandle::descendants).toList());
            return known;
        }

        @Override
        public boolean isAlive() {
            return known.stream().anyMatch(ProcessHandle::isAlive);
        }
    }
}
