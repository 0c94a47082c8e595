package io.millrace.feature.queues.cli.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** A command that {@link ProcessBuilder} has started, so it shares the worker's process group. Confined to one thread. */
final class PortableProcessTree implements ProcessTree {
    private final Process process;
    private final CompletableFuture<ExitStatus> exit;

    /** A descendant can no longer be found once its parent has ended. */
    private final Set<ProcessHandle> known = new HashSet<>();

    PortableProcessTree(List<String> command, Map<String, Optional<byte[]>> variables) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command);
        variables.forEach((name, value) -> value.ifPresentOrElse(
                bytes -> builder.environment().put(name, new String(bytes, StandardCharsets.UTF_8)),
                () -> builder.environment().remove(name)));
        process = builder.start();
        exit = process.onExit().thenApply(ended -> new ExitStatus(ended.exitValue(), 0));
        known.add(process.toHandle());
    }

    @Override
    public OutputStream input() {
        return process.getOutputStream();
    }

    @Override
    public InputStream output() {
        return process.getInputStream();
    }

    @Override
    public InputStream errors() {
        return process.getErrorStream();
    }

    @Override
    public CompletableFuture<ExitStatus> exit() {
        return exit;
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

    /** Ctrl-C reaches the command too, and nothing shows whether it has. */
    @Override
    public boolean wasSignaledWithWorker() {
        return false;
    }

    @Override
    public void close() {}
}
