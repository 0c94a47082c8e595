package io.millrace.feature.queues.cli.process;

import java.io.Closeable;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the children of this process and reaps them, including the orphans that it adopts. Thread-safe: the lock keeps a child
 * from inheriting the pipes of another, and from being reaped before it is known.
 */
final class Children {
    static final Path DESCRIPTORS = Path.of("/proc/self/fd");

    private static final Logger log = LoggerFactory.getLogger(Children.class);
    private static final int STANDARD_DESCRIPTORS = 3;

    private final Libc libc;
    private final Map<Integer, CompletableFuture<ExitStatus>> exits = new HashMap<>();
    private final Semaphore started = new Semaphore(0);

    Children(Libc libc) {
        this.libc = libc;
        if (!libc.adoptOrphans()) {
            log.debug("Cannot become a subreaper, so the init process has to reap what jobs leave behind");
        }
        Thread.ofPlatform().name("reaper").daemon().start(this::reap);
    }

    /** The child leads the process group with its ID. */
    synchronized Child start(List<byte[]> command, List<byte[]> environment) throws IOException {
        List<Libc.Pipe> pipes = new ArrayList<>();
        Deque<Closeable> unused = new ArrayDeque<>();
        try {
            while (pipes.size() < STANDARD_DESCRIPTORS) {
                pipes.add(libc.pipe());
            }
            OutputStream input = new FileOutputStream(path(pipes.get(0).writeEnd()));
            unused.add(input);
            InputStream output = new FileInputStream(path(pipes.get(1).readEnd()));
            unused.add(output);
            InputStream errors = new FileInputStream(path(pipes.get(2).readEnd()));
            unused.add(errors);
            List<Integer> standard = List.of(
                    pipes.get(0).readEnd(),
                    pipes.get(1).writeEnd(),
                    pipes.get(2).writeEnd());
            int pid = libc.spawn(command, environment, standard, otherDescriptors());
            unused.clear();
            CompletableFuture<ExitStatus> exit = new CompletableFuture<>();
            exits.put(pid, exit);
            started.drainPermits();
            started.release();
            return new Child(pid, input, output, errors, exit);
        } finally {
            pipes.forEach(libc::close);
            for (Closeable stream : unused) {
                stream.close();
            }
        }
    }

    /** Java has no stream for a descriptor's number, but it can open the same pipe again. */
    private static String path(int descriptor) {
        return DESCRIPTORS + "/" + descriptor;
    }

    /** Java does not mark its files and sockets as close-on-exec. */
    private static List<Integer> otherDescriptors() throws IOException {
        try (Stream<Path> open = Files.list(DESCRIPTORS)) {
            return open.map(link -> Integer.valueOf(link.getFileName().toString()))
                    .filter(descriptor -> descriptor >= STANDARD_DESCRIPTORS)
                    .toList();
        }
    }

    private void reap() {
        while (true) {
            libc.reap().ifPresentOrElse(this::onEnded, this::awaitChild);
        }
    }

    /** An adopted child does not announce itself, so the wait is limited. */
    private void awaitChild() {
        try {
            boolean _ = started.tryAcquire(1, TimeUnit.SECONDS);
        } catch (InterruptedException unexpected) {
            throw new IllegalStateException("nothing interrupts the reaper", unexpected);
        }
    }

    private synchronized void onEnded(Libc.Reaped child) {
        CompletableFuture<ExitStatus> exit = exits.remove(child.pid());
        if (exit != null) {
            exit.complete(child.status());
        }
    }
}
